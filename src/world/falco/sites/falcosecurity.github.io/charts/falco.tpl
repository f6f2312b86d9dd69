{{- $full := ternary .Release.Name (printf "%s-falco" .Release.Name) (contains "falco" .Release.Name) }}
{{- $labels := dict "app.kubernetes.io/name" "falco" "app.kubernetes.io/instance" .Release.Name | toYaml }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $full }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $full }}-rules
data: {{- toYaml .Values.customRules | nindent 2 }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $full }}
  labels: {{ $labels | nindent 4 }}
spec:
  selector:
    matchLabels: {{ $labels | nindent 6 }}
  template:
    metadata:
      labels: {{ $labels | nindent 8 }}
      annotations:
        checksum/rules: {{ toYaml .Values.customRules | sha256sum }}
    spec:
      serviceAccountName: {{ $full }}
      tolerations:
        - effect: NoSchedule
          key: node-role.kubernetes.io/control-plane
      containers:
        - name: falco
          image: docker.io/falcosecurity/falco:0.42.1
          tty: {{ .Values.tty }}
          securityContext:
            privileged: true
          volumeMounts:
            - name: etc-falco
              mountPath: /etc/falco
            - name: rules
              mountPath: /etc/falco/rules.d
      volumes:
        - name: etc-falco
          hostPath:
            path: /etc/falco
        - name: rules
          configMap:
            name: {{ $full }}-rules
