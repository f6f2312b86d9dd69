apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .Values.fullnameOverride | default .Release.Name }}
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: secrets-unsealer
rules:
  - { apiGroups: [bitnami.com], resources: ["*"], verbs: [get, list, watch, patch] }
  - { apiGroups: [""], resources: [secrets, events], verbs: [get, list, watch, create, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .Values.fullnameOverride | default .Release.Name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: secrets-unsealer }
subjects: [{ kind: ServiceAccount, name: {{ .Values.fullnameOverride | default .Release.Name }}, namespace: {{ .Release.Namespace }} }]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Values.fullnameOverride | default .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec:
  selector: { name: {{ .Values.fullnameOverride | default .Release.Name }} }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Values.fullnameOverride | default .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec:
  selector:
    matchLabels: { name: {{ .Values.fullnameOverride | default .Release.Name }} }
  template:
    metadata:
      labels: { name: {{ .Values.fullnameOverride | default .Release.Name }}, app.kubernetes.io/name: sealed-secrets }
    spec:
      serviceAccountName: {{ .Values.fullnameOverride | default .Release.Name }}
      containers:
        - name: controller
          image: docker.io/bitnami/sealed-secrets-controller:0.33.1
          ports: [{ name: http, containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /healthz, port: http } }
