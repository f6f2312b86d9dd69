{{- $app := ternary "mariadb" $chart (eq $chart "wordpress") }}
{{- $alias := ternary "mariadb" .Chart.Name (eq $chart "wordpress") }}
{{- $name := ternary .Release.Name (printf "%s-%s" .Release.Name $alias) (contains $alias .Release.Name) }}
{{- $own := ternary (.Values.mariadb | default dict) .Values (eq $chart "wordpress") }}
{{- $isPostgres := eq $app "postgresql" }}
{{- $port := ternary 5432 3306 $isPostgres }}
{{- $made := printf "%s/%s" .Release.Namespace $name | sha256sum }}
{{- $root := ternary "postgres-password" (printf "%s-root-password" $app) $isPostgres }}
{{- $user := ternary "password" (printf "%s-password" $app) $isPostgres }}
{{- $prefix := ternary "POSTGRES" "MYSQL" $isPostgres }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
data:
  {{ $root }}: {{ $own.auth.rootPassword | default $own.auth.postgresPassword | default (trunc 10 $made) | toString | b64enc }}
  {{ $user }}: {{ $own.auth.password | default (substr 10 20 $made) | toString | b64enc }}
{{- range $suffix, $address := dict "" "" (ternary "-hl" "-headless" $isPostgres) "None" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}{{ $suffix }}
  labels: { app.kubernetes.io/name: {{ $alias }}, app.kubernetes.io/instance: {{ $.Release.Name }} }
spec:
  clusterIP: {{ quote $address }}
  ports: [{ name: {{ $app }}, port: {{ $port }} }]
  selector: { app.kubernetes.io/name: {{ $alias }}, app.kubernetes.io/instance: {{ $.Release.Name }} }
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: { app.kubernetes.io/name: {{ $alias }}, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  serviceName: {{ $name }}{{ ternary "-hl" "-headless" $isPostgres }}
  selector:
    matchLabels: { app.kubernetes.io/name: {{ $alias }}, app.kubernetes.io/instance: {{ .Release.Name }} }
  template:
    metadata:
      labels: { app.kubernetes.io/name: {{ $alias }}, app.kubernetes.io/instance: {{ .Release.Name }} }
    spec:
      containers:
        - name: {{ $app }}
          image: {{ get (dict "mariadb" "mariadb:11" "mysql" "mysql:9" "postgresql" "postgres:17") $app }}
          env:
            - name: {{ ternary "POSTGRES_PASSWORD" "MYSQL_ROOT_PASSWORD" $isPostgres }}
              valueFrom: { secretKeyRef: { name: {{ $name }}, key: {{ ternary $user $root (and $isPostgres (not (empty $own.auth.username))) }} } }
            {{- with $own.auth.database }}
            - { name: {{ ternary "POSTGRES_DB" "MYSQL_DATABASE" $isPostgres }}, value: {{ quote . }} }
            {{- end }}
            {{- with $own.auth.username }}
            - { name: {{ $prefix }}_USER, value: {{ quote . }} }
            {{- if not $isPostgres }}
            - { name: MYSQL_PASSWORD, valueFrom: { secretKeyRef: { name: {{ $name }}, key: {{ $user }} } } }
            {{- end }}
            {{- end }}
            {{- if $isPostgres }}
            - { name: PGDATA, value: /bitnami/postgresql/data }
            {{- end }}
          ports: [{ name: {{ $app }}, containerPort: {{ $port }} }]
          readinessProbe: { tcpSocket: { port: {{ $port }} } }
          volumeMounts: [{ name: data, mountPath: {{ ternary "/bitnami/postgresql" "/var/lib/mysql" $isPostgres }} }]
{{- if $own.primary.persistence.enabled }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ $own.primary.persistence.size }} } }
{{- else }}
      volumes: [{ name: data, emptyDir: {} }]
{{- end }}
{{- if eq $chart "wordpress" }}
{{- $site := ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) (contains .Chart.Name .Release.Name) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $site }}
data:
  wordpress-password: {{ .Values.wordpressPassword | default (substr 20 30 $made) | toString | b64enc }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $site }}
  labels: { app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  type: {{ .Values.service.type }}
  ports: [{ name: http, port: 80, targetPort: http }]
  selector: { app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name }} }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $site }}
  labels: { app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name }} }
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels: { app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name }} }
  template:
    metadata:
      labels: { app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name }} }
    spec:
      containers:
        - name: wordpress
          image: wordpress:{{ .Chart.AppVersion }}
          env:
            - { name: WORDPRESS_DB_HOST, value: {{ $name }} }
            - { name: WORDPRESS_DB_NAME, value: {{ quote $own.auth.database }} }
            - { name: WORDPRESS_DB_USER, value: {{ quote $own.auth.username }} }
            - { name: WORDPRESS_DB_PASSWORD, valueFrom: { secretKeyRef: { name: {{ $name }}, key: {{ $user }} } } }
            - { name: WORDPRESS_BLOG_NAME, value: {{ quote .Values.wordpressBlogName }} }
            - { name: WORDPRESS_USERNAME, value: {{ quote .Values.wordpressUsername }} }
          ports: [{ name: http, containerPort: 80 }]
          readinessProbe: { httpGet: { path: /wp-admin/install.php, port: http } }
{{- end }}
