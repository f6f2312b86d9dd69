{{- /* What each program of the charts consists of: $parts says which there are. */}}
{{ range $parts }}
{{- $labels := dict "app.kubernetes.io/name" .app "app.kubernetes.io/instance" $.Release.Name | toYaml }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .name }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .name }}
  labels: {{ $labels | nindent 4 }}
  {{- if .scraped }}
  annotations:
    prometheus.io/scrape: "true"
  {{- end }}
spec:
  type: {{ .type | default "ClusterIP" }}
  selector: {{ $labels | nindent 4 }}
  ports:
    - name: http
      port: {{ .door | default .port | int }}
      targetPort: {{ .port | int }}
      {{- if and .nodePort (eq .type "NodePort") }}
      nodePort: {{ .nodePort | int }}
      {{- end }}
---
{{- if .boards }}
{{- $_ := set . "reads" (list (dict "apiGroups" (list "") "resources" (list "configmaps") "verbs" (list "list"))) }}
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ .name }}-config-dashboards }
data: { provider.yaml: "{apiVersion: 1, providers: [{name: sidecarProvider, options: {path: /tmp/dashboards}}]}" }
---
{{- end }}
{{- if .reads }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .name }}
rules: {{ toJson .reads }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ .name }} }
subjects: [{ kind: ServiceAccount, name: {{ .name }}, namespace: {{ $.Release.Namespace }} }]
---
{{- end }}
{{- if .files }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .name }}
data: {{ toJson .files }}
---
{{- end }}
apiVersion: apps/v1
kind: {{ .kind | default "Deployment" }}
metadata:
  name: {{ .name }}
  labels: {{ $labels | nindent 4 }}
spec:
  selector:
    matchLabels: {{ $labels | nindent 6 }}
  {{- if eq .kind "StatefulSet" }}
  serviceName: {{ .name }}
  {{- end }}
  template:
    metadata:
      labels: {{ $labels | nindent 8 }}
      {{- if and .files (not .reloads) }}
      annotations:
        checksum/config: {{ toJson .files | sha256sum | quote }}
      {{- end }}
    spec:
      serviceAccountName: {{ .name }}
      {{- if eq .kind "DaemonSet" }}
      hostNetwork: true
      hostPID: true
      tolerations:
        - operator: Exists
          effect: NoSchedule
      {{- end }}
      containers:
        - name: {{ .container | default .app }}
          image: {{ .image }}
          {{- if .args }}
          args: {{ toJson .args }}
          {{- end }}
          ports:
            - name: http
              containerPort: {{ .port | int }}
          {{- if .secret }}
          env:
            - name: GF_SECURITY_ADMIN_USER
              valueFrom: { secretKeyRef: { name: {{ .secret }}, key: admin-user } }
            - name: GF_SECURITY_ADMIN_PASSWORD
              valueFrom: { secretKeyRef: { name: {{ .secret }}, key: admin-password } }
          {{- end }}
          {{- if or .disk .files .boards }}
          volumeMounts:
          {{- end }}
          {{- if .disk }}
            - name: data
              mountPath: {{ .home | default "/data" }}
          {{- end }}
          {{- if .files }}
            - { name: config, mountPath: {{ .folder }} }
          {{- end }}
        {{- if .boards }}
            - { name: sc-dashboard-provider, mountPath: /etc/grafana/provisioning/dashboards }
            - { name: sc-dashboard-volume, mountPath: /tmp/dashboards }
        - name: grafana-sc-dashboard
          image: quay.io/kiwigrid/k8s-sidecar:2.1.2
          env:
            - { name: LABEL, value: {{ .boards.label | quote }} }
            - { name: LABEL_VALUE, value: {{ .boards.labelValue | default "" | quote }} }
            - { name: NAMESPACE, value: {{ .boards.searchNamespace | default $.Release.Namespace | join "," | quote }} }
            - { name: FOLDER, value: /tmp/dashboards }
          volumeMounts: [{ name: sc-dashboard-volume, mountPath: /tmp/dashboards }]
        {{- end }}
        {{- if .reloads }}
        - name: {{ .container }}-configmap-reload
          image: quay.io/prometheus-operator/prometheus-config-reloader:v0.87.0
          args: ["--watched-dir={{ .folder }}", "--reload-url=http://127.0.0.1:{{ .port }}/-/reload"]
          volumeMounts: [{ name: config, mountPath: {{ .folder }} }]
        {{- end }}
      {{- if or .disk .files .boards }}
      volumes:
      {{- end }}
      {{- if .boards }}
        - { name: sc-dashboard-provider, configMap: { name: {{ .name }}-config-dashboards } }
        - { name: sc-dashboard-volume, emptyDir: {} }
      {{- end }}
      {{- if .files }}
        - { name: config, configMap: { name: {{ .name }} } }
      {{- end }}
      {{- if .disk }}
        - name: data
          persistentVolumeClaim:
            claimName: {{ .name }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .name }}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: {{ .disk }}
      {{- end }}
---
{{ end }}
