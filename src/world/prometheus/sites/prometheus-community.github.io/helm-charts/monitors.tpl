{{- /* What the stack's Prometheus may see, and what it scrapes. */}}
{{- $account := "/var/run/secrets/kubernetes.io/serviceaccount" }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $full }}-prometheus
rules: {{ toJson $sees }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $full }}-prometheus
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $full }}-prometheus }
subjects: [{ kind: ServiceAccount, name: {{ $full }}-prometheus, namespace: {{ .Release.Namespace }} }]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-coredns
  namespace: kube-system
  labels: { app: kube-prometheus-stack-coredns, release: {{ $release }} }
spec:
  clusterIP: None
  selector: { k8s-app: kube-dns }
  ports: [{ name: http-metrics, port: 9153 }]
---
{{- $monitors := list
  (dict "name" (printf "%s-apiserver" $full) "job" "apiserver" "in" "default" "of" (dict "component" "apiserver")
    "at" (dict "port" "https" "scheme" "https" "bearerTokenFile" (printf "%s/token" $account)
      "tlsConfig" (dict "caFile" (printf "%s/ca.crt" $account))))
  (dict "name" (printf "%s-coredns" $full) "job" "coredns" "in" "kube-system" "at" (dict "port" "http-metrics")
    "of" (dict "app" "kube-prometheus-stack-coredns" "release" $release))
  (dict "name" (printf "%s-prometheus" $full) "job" (printf "%s-prometheus" $full) "at" (dict "port" "http-web")
    "of" (dict "app" "kube-prometheus-stack-prometheus" "release" $release)) }}
{{- range $parts }}
{{- if not (hasSuffix "operator" .app) }}
{{- $monitors = append $monitors (dict "name" .name
  "job" (eq .app "grafana" | ternary .name (.container | default .app))
  "at" (dict "port" "http" "honorLabels" (eq .app "kube-state-metrics"))
  "of" (dict "app.kubernetes.io/name" .app "app.kubernetes.io/instance" $release)) }}
{{- end }}
{{- end }}
{{- range $monitors }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .name }}
  labels: { release: {{ $release }} }
spec:
  selector: { matchLabels: {{ toJson .of }} }
  namespaceSelector: { matchNames: [{{ .in | default $.Release.Namespace }}] }
  endpoints: [{{ set .at "relabelings" (list (dict "targetLabel" "job" "replacement" .job)) | toJson }}]
---
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $full }}-kubelet
  labels: { release: {{ $release }} }
spec:
  jobLabel: k8s-app
  selector: { matchLabels: { k8s-app: kubelet } }
  namespaceSelector: { matchNames: [kube-system] }
  endpoints:
    {{- range list "/metrics" "/metrics/cadvisor" }}
    - port: https-metrics
      path: {{ . }}
      scheme: https
      honorLabels: true
      bearerTokenFile: {{ $account }}/token
      tlsConfig: { insecureSkipVerify: true }
      relabelings: [{ sourceLabels: [__metrics_path__], targetLabel: metrics_path }]
    {{- end }}
---
