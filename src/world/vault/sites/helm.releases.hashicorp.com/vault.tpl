{{- $full := ternary .Release.Name (printf "%s-vault" .Release.Name) (contains "vault" .Release.Name) }}
{{- $server := .Values.server }}
{{- $dev := eq (toString $server.dev.enabled) "true" }}
{{- $labels := dict "app.kubernetes.io/name" "vault" "app.kubernetes.io/instance" .Release.Name "component" "server" | toYaml }}
{{- $injector := dict "app.kubernetes.io/name" "vault-agent-injector" "app.kubernetes.io/instance" .Release.Name | toYaml }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $full }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $full }}-server-binding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: system:auth-delegator
subjects:
  - kind: ServiceAccount
    name: {{ $full }}
    namespace: {{ .Release.Namespace }}
---
{{- range $name, $headless := dict $full false (printf "%s-internal" $full) true }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{ $labels | nindent 4 }}
spec:
  {{- if $headless }}
  clusterIP: None
  {{- else }}
  type: {{ $server.service.type }}
  {{- end }}
  publishNotReadyAddresses: true
  selector: {{ $labels | nindent 4 }}
  ports:
    - name: http
      port: 8200
    - name: https-internal
      port: 8201
---
{{- end }}
{{- if .Values.ui.enabled }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-ui
spec:
  type: {{ .Values.ui.serviceType }}
  selector: {{ $labels | nindent 4 }}
  ports:
    - name: http
      port: 8200
---
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $full }}
  labels: {{ $labels | nindent 4 }}
spec:
  serviceName: {{ $full }}-internal
  podManagementPolicy: Parallel
  replicas: {{ ternary $server.ha.replicas 1 $server.ha.enabled | int }}
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels: {{ $labels | nindent 6 }}
  template:
    metadata:
      labels: {{ $labels | nindent 8 }}
    spec:
      serviceAccountName: {{ $full }}
      containers:
        - name: vault
          image: hashicorp/vault:1.21.1
          args: [server, {{ ternary "-dev" "-config=/vault/config" $dev }}]
          env:
            - name: VAULT_ADDR
              value: http://127.0.0.1:8200
            - name: HOME
              value: /home/vault
            {{- if $dev }}
            - name: VAULT_DEV_ROOT_TOKEN_ID
              value: {{ $server.dev.devRootToken }}
            {{- end }}
          ports:
            - name: http
              containerPort: 8200
            - name: https-internal
              containerPort: 8201
          readinessProbe:
            exec:
              command: [/bin/sh, -ec, vault status -tls-skip-verify]
            failureThreshold: 2
            initialDelaySeconds: 5
            periodSeconds: 5
          {{- if not $dev }}
          volumeMounts:
            - name: data
              mountPath: /vault/data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: {{ $server.dataStorage.size }}
          {{- end }}
---
{{- if eq (toString .Values.injector.enabled) "true" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $full }}-agent-injector
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-agent-injector-svc
spec:
  selector: {{ $injector | nindent 4 }}
  ports:
    - name: https
      port: 443
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $full }}-agent-injector
  labels: {{ $injector | nindent 4 }}
spec:
  selector:
    matchLabels: {{ $injector | nindent 6 }}
  template:
    metadata:
      labels: {{ $injector | nindent 8 }}
    spec:
      serviceAccountName: {{ $full }}-agent-injector
      containers:
        - name: sidecar-injector
          image: hashicorp/vault-k8s:1.7.0
          args: [agent-inject]
          env:
            - name: AGENT_INJECT_VAULT_ADDR
              value: http://{{ $full }}.{{ .Release.Namespace }}.svc:8200
            - name: AGENT_INJECT_VAULT_IMAGE
              value: hashicorp/vault:1.21.1
          ports:
            - containerPort: 8080
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: {{ $full }}-agent-injector-cfg
webhooks:
  - name: vault.hashicorp.com
    failurePolicy: Ignore
    matchPolicy: Exact
    sideEffects: None
    timeoutSeconds: 30
    admissionReviewVersions: [v1, v1beta1]
    clientConfig:
      service:
        name: {{ $full }}-agent-injector-svc
        namespace: {{ .Release.Namespace }}
        path: /mutate
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
        scope: Namespaced
{{- end }}
