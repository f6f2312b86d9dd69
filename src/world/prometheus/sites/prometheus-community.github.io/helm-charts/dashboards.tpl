{{- /* Two small dashboards of our own: a title, and queries by the titles of their panels. */}}
{{- range $name, $board := dict
  "k8s-resources-cluster" (list "Kubernetes / Compute Resources / Cluster" (dict
    "CPU Usage (cores)" "sum by (namespace) (rate(container_cpu_usage_seconds_total{container!=''}[$__rate_interval]))"
    "CPU Requests (cores)" "sum by (namespace) (kube_pod_container_resource_requests{resource='cpu'})"
    "Memory Usage (MiB)" "sum by (namespace) (container_memory_working_set_bytes{container!=''}) / 1048576"))
  "nodes" (list "Node Exporter / Nodes" (dict
    "CPU Usage (%)" "100 - 100 * avg by (instance) (rate(node_cpu_seconds_total{mode='idle'}[$__rate_interval]))"
    "Memory Usage (%)" "100 - 100 * avg by (instance) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)")) }}
{{- $panels := list }}
{{- range $title, $query := last $board }}
{{- $panels = append $panels (dict "type" "timeseries" "title" $title "targets" (list (dict "expr" $query))) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $full }}-{{ $name }}, labels: { {{ $boards.label }}: {{ $boards.labelValue | quote }} } }
data: { {{ $name }}.json: {{ dict "uid" $name "title" (first $board) "panels" $panels | toJson | toJson }} }
---
{{- end }}
