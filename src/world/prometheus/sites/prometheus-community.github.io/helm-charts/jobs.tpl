{{- /* What the chart prometheus scrapes. */}}
{{- define "trusting" }}
    scheme: https
    bearer_token_file: /var/run/secrets/kubernetes.io/serviceaccount/token
    tls_config:
      ca_file: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
{{- end }}
{{- define "jobs" }}
jobs:
  - job_name: prometheus
    static_configs: [{ targets: ["localhost:9090"] }]
  - job_name: kubernetes-api-servers
    {{- include "trusting" . }}
    kubernetes_sd_configs: [{ role: endpointslice }]
    relabel_configs:
      - action: keep
        source_labels:
          [__meta_kubernetes_namespace, __meta_kubernetes_service_name, __meta_kubernetes_endpointslice_port_name]
        regex: default;kubernetes;https
  {{- range $job, $path := dict "kubernetes-nodes" "/metrics" "kubernetes-nodes-cadvisor" "/metrics/cadvisor" }}
  - job_name: {{ $job }}
    metrics_path: {{ $path }}
    {{- include "trusting" . }}
      insecure_skip_verify: true
    kubernetes_sd_configs: [{ role: node }]
    relabel_configs: [{ action: labelmap, regex: "__meta_kubernetes_node_label_(.+)" }]
  {{- end }}
  {{- range $job, $of := dict "kubernetes-service-endpoints" "service" "kubernetes-pods" "pod" }}
  {{- $mark := printf "__meta_kubernetes_%s_annotation_prometheus_io" $of }}
  - job_name: {{ $job }}
    honor_labels: true
    kubernetes_sd_configs: [{ role: {{ ternary "pod" "endpointslice" (eq $of "pod") }} }]
    relabel_configs:
      - { action: keep, source_labels: [{{ $mark }}_scrape], regex: "true" }
      - { source_labels: [{{ $mark }}_scheme], regex: "(https?)", target_label: __scheme__ }
      - { source_labels: [{{ $mark }}_path], regex: "(.+)", target_label: __metrics_path__ }
      - source_labels: [__address__, {{ $mark }}_port]
        regex: '(.+?)(?::\d+)?;(\d+)'
        replacement: $1:$2
        target_label: __address__
      - { action: labelmap, regex: "__meta_kubernetes_{{ $of }}_label_(.+)" }
      - { source_labels: [__meta_kubernetes_namespace], target_label: namespace }
      - { source_labels: [__meta_kubernetes_{{ $of }}_name], target_label: {{ $of }} }
      - { source_labels: [__meta_kubernetes_pod_node_name], target_label: node }
      {{- if eq $of "pod" }}
      - { action: drop, source_labels: [__meta_kubernetes_pod_phase], regex: Pending|Succeeded|Failed }
      {{- end }}
  {{- end }}
{{- end }}
