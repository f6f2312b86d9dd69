{{- $chart := index .Chart.Annotations "kubarium.dev/simplified" }}
{{- $release := .Release.Name }}
{{- $verbs := list "get" "list" "watch" }}
{{- $sees := list
  (dict "apiGroups" (list "") "verbs" $verbs
    "resources" (list "nodes" "nodes/metrics" "services" "endpoints" "pods"))
  (dict "apiGroups" (list "discovery.k8s.io") "resources" (list "endpointslices") "verbs" $verbs)
  (dict "nonResourceURLs" (list "/metrics") "verbs" (list "get")) }}
{{- $isPlain := eq $chart "prometheus" }}
{{- $agents := list
  (dict "kind" "Deployment" "app" "kube-state-metrics" "name" (printf "%s-kube-state-metrics" $release) "port" 8080
    "reads" (list (dict "apiGroups" (list "" "apps") "resources" (list "nodes" "pods" "deployments") "verbs" $verbs))
    "scraped" $isPlain "image" "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0")
  (dict "kind" "DaemonSet" "app" "prometheus-node-exporter" "container" "node-exporter" "port" 9100 "scraped" $isPlain
    "name" (printf "%s-prometheus-node-exporter" $release) "image" "quay.io/prometheus/node-exporter:v1.10.2") }}
{{- $parts := list }}
{{- if eq $chart "prometheus" }}
{{- $full := ternary $release (printf "%s-%s" $release .Chart.Name) (contains .Chart.Name $release) }}
{{- $server := .Values.server }}
{{- $given := index .Values.serverFiles "prometheus.yml" | default dict }}
{{- $jobs := $given.scrape_configs | default (include "jobs" . | fromYaml).jobs }}
{{- $more := (printf "jobs:\n%s" .Values.extraScrapeConfigs | fromYaml).jobs | default list }}
{{- $config := dict "global" $server.global "scrape_configs" (concat $jobs $more)
  "rule_files" (list "/etc/config/recording_rules.yml" "/etc/config/alerting_rules.yml") }}
{{- $files := dict "prometheus.yml" (toYaml $config) }}
{{- range list "recording_rules.yml" "alerting_rules.yml" }}
{{- $_ := set $files . (index $.Values.serverFiles . | toYaml) }}
{{- end }}
{{- $parts = concat $agents (list
  (dict "kind" "Deployment" "app" "prometheus" "container" "prometheus-server" "name" (printf "%s-server" $full)
    "port" 9090 "door" $server.service.servicePort "type" $server.service.type "nodePort" $server.service.nodePort
    "reads" $sees "files" $files "folder" "/etc/config" "reloads" true
    "args" (list "--config.file=/etc/config/prometheus.yml" "--storage.tsdb.path=/data" "--web.enable-lifecycle")
    "image" "quay.io/prometheus/prometheus:v3.8.0"
    "disk" (ternary $server.persistentVolume.size "" $server.persistentVolume.enabled))
  (dict "kind" "Deployment" "app" "prometheus-pushgateway" "container" "pushgateway" "port" 9091
    "name" (printf "%s-prometheus-pushgateway" $release) "image" "quay.io/prometheus/pushgateway:v1.11.2")) }}
{{- if .Values.alertmanager.enabled }}
{{- $parts = append $parts (dict "kind" "StatefulSet" "app" "alertmanager" "name" (printf "%s-alertmanager" $release)
  "port" 9093 "image" "quay.io/prometheus/alertmanager:v0.29.0") }}
{{- end }}
{{- end }}
{{- if eq $chart "kube-prometheus-stack" }}
{{- $full := ternary $release (printf "%s-%s" $release .Chart.Name) (contains .Chart.Name $release) | trunc 26 | trimSuffix "-" }}
{{- $grafana := printf "%s-grafana" $release }}
{{- $parts = concat $agents (list
  (dict "kind" "Deployment" "app" "kube-prometheus-stack-operator" "container" "kube-prometheus-stack"
    "name" (printf "%s-operator" $full) "port" 8080
    "args" (list (printf "--kubelet-service=kube-system/%s-kubelet" $full))
    "image" "quay.io/prometheus-operator/prometheus-operator:v0.87.0")) }}
{{- if .Values.grafana.enabled }}
{{- $source := dict "name" "Prometheus" "type" "prometheus" "uid" "prometheus" "access" "proxy" "isDefault" true
  "url" (printf "http://%s-prometheus.%s:9090/" $full .Release.Namespace) }}
{{- $boards := .Values.grafana.sidecar.dashboards }}
{{- $sources := dict "apiVersion" 1 "datasources" (prepend .Values.grafana.additionalDataSources $source) }}
{{- $parts = append $parts (dict "kind" "Deployment" "app" "grafana" "name" $grafana "port" 3000 "door" 80
  "secret" $grafana "type" .Values.grafana.service.type "nodePort" .Values.grafana.service.nodePort
  "files" (dict "datasource.yaml" (toYaml $sources)) "folder" "/etc/grafana/provisioning/datasources"
  "boards" (and $boards.enabled $boards)
  "image" "docker.io/grafana/grafana:12.3.0") }}
{{- if .Values.grafana.defaultDashboardsEnabled }}
#include prometheus-community.github.io/helm-charts/dashboards.tpl
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $grafana }}
data:
  admin-user: {{ b64enc .Values.grafana.adminUser }}
  admin-password: {{ toString .Values.grafana.adminPassword | b64enc }}
---
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $full }}-operator
rules:
  - apiGroups: [monitoring.coreos.com]
    resources: ["*"]
    verbs: ["*"]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: ["*"]
  - apiGroups: [""]
    resources: [configmaps, secrets, services, endpoints]
    verbs: ["*"]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, delete]
  - apiGroups: [""]
    resources: [namespaces, nodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $full }}-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $full }}-operator
subjects:
  - kind: ServiceAccount
    name: {{ $full }}-operator
    namespace: {{ .Release.Namespace }}
---
{{- range $kind, $port := dict "Prometheus" 9090 "Alertmanager" 9093 }}
{{- $name := lower $kind }}
{{- $given := index $.Values $name }}
{{- if $given.enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $full }}-{{ $name }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $full }}-{{ $name }}
  labels:
    app: kube-prometheus-stack-{{ $name }}
    release: {{ $release }}
spec:
  type: {{ $given.service.type }}
  selector:
    app.kubernetes.io/name: {{ $name }}
    {{ $name }}: {{ $full }}-{{ $name }}
  ports:
    - name: http-web
      port: {{ $port }}
      {{- if eq $given.service.type "NodePort" }}
      nodePort: {{ $given.service.nodePort | int }}
      {{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: {{ $kind }}
metadata:
  name: {{ $full }}-{{ $name }}
  labels:
    release: {{ $release }}
spec:
  replicas: {{ index $given (printf "%sSpec" $name) "replicas" | int }}
  serviceAccountName: {{ $full }}-{{ $name }}
  {{- if eq $kind "Prometheus" }}
  {{- $spec := $given.prometheusSpec }}
  portName: http-web
  scrapeInterval: {{ $spec.scrapeInterval | default "30s" }}
  evaluationInterval: {{ $spec.evaluationInterval | default "30s" }}
  {{- range list "serviceMonitor" "podMonitor" "scrapeConfig" "rule" }}
  {{- $own := ternary (dict "matchLabels" (dict "release" $release)) dict
    (index $spec (printf "%sSelectorNilUsesHelmValues" .)) }}
  {{ . }}Selector: {{ index $spec (printf "%sSelector" .) | default $own | toJson }}
  {{ . }}NamespaceSelector: {{ index $spec (printf "%sNamespaceSelector" .) | default dict | toJson }}
  {{- end }}
  {{- if $spec.additionalScrapeConfigs }}
  additionalScrapeConfigs: { name: {{ $full }}-prometheus-scrape-confg, key: additional-scrape-configs.yaml }
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $full }}-prometheus-scrape-confg
stringData:
  {{- $jobs := $spec.additionalScrapeConfigs }}
  additional-scrape-configs.yaml: {{ ternary $jobs (toYaml $jobs) (kindIs "string" $jobs) | toJson }}
  {{- end }}
  {{- end }}
---
{{- end }}
{{- end }}
#include prometheus-community.github.io/helm-charts/monitors.tpl
{{- end }}
