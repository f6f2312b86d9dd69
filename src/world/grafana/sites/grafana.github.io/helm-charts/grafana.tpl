{{- $full := ternary .Release.Name (printf "%s-grafana" .Release.Name) (contains "grafana" .Release.Name) }}
{{- $files := dict }}
{{- range $name, $sources := .Values.datasources }}
{{- $_ := set $files $name (toYaml $sources) }}
{{- end }}
{{- $parts := list (dict "kind" "Deployment" "app" "grafana" "name" $full "port" 3000 "door" .Values.service.port
  "type" .Values.service.type "nodePort" .Values.service.nodePort
  "files" $files "folder" "/etc/grafana/provisioning/datasources"
  "disk" (ternary .Values.persistence.size "" .Values.persistence.enabled) "home" "/var/lib/grafana"
  "boards" (and .Values.sidecar.dashboards.enabled .Values.sidecar.dashboards)
  "secret" $full "image" "docker.io/grafana/grafana:12.3.0") }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $full }}
data:
  admin-user: {{ b64enc .Values.adminUser }}
  admin-password: {{ toString .Values.adminPassword | b64enc }}
---
