apiVersion: v1
kind: Service
metadata:
  name: {{ template "helm-guestbook.fullname" . }}
  labels: {{- include "helm-guestbook.labels" . | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  ports:
    - name: http
      port: {{ .Values.service.port | int }}
      targetPort: http
  selector: {{- include "helm-guestbook.labels" . | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ template "helm-guestbook.fullname" . }}
  labels: {{- include "helm-guestbook.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount | int }}
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "helm-guestbook.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "helm-guestbook.labels" . | nindent 8 }}
    spec:
      containers:
        - name: {{ .Chart.Name }}
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          ports:
            - name: http
              containerPort: {{ .Values.containerPort | int }}
          livenessProbe:
            httpGet:
              path: /
              port: http
          readinessProbe:
            httpGet:
              path: /
              port: http
          resources: {{- toYaml .Values.resources | nindent 12 }}
