{{- $major := .Chart.Version | trunc 1 }}
{{- $type := ternary "LoadBalancer" .Values.serviceType (eq $major "1") }}
{{- $labels := dict "app.kubernetes.io/name" "vweb" "app.kubernetes.io/instance" .Release.Name | toYaml }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{ $labels | nindent 4 }}
    kiamol: ch10
spec:
  type: {{ $type }}
  selector: {{ $labels | nindent 4 }}
  ports:
    - port: {{ .Values.servicePort | int }}
      targetPort: http
      {{- if eq $type "NodePort" }}
      nodePort: {{ .Values.servicePort | int }}
      {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{ $labels | nindent 4 }}
    kiamol: ch10
spec:
  replicas: {{ .Values.replicaCount | int }}
  selector:
    matchLabels: {{ $labels | nindent 6 }}
  template:
    metadata:
      labels: {{ $labels | nindent 8 }}
    spec:
      containers:
        - name: web
          image: kiamol/ch09-vweb:v{{ $major }}
          ports: [{ name: http, containerPort: 80 }]
