{{- $chart := index .Chart.Annotations "kubarium.dev/simplified" }}
{{- if eq $chart "prometheus-adapter" }}
{{- $name := ternary .Release.Name (printf "%s-%s" .Release.Name .Chart.Name) (contains .Chart.Name .Release.Name) }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-resource-reader
rules:
  - { apiGroups: [""], resources: [namespaces, pods, services], verbs: [get, list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-resource-reader
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}-resource-reader }
subjects:
  - { kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace }} }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: prometheus-adapter }
  template:
    metadata:
      labels: { app.kubernetes.io/name: prometheus-adapter }
    spec:
      serviceAccountName: {{ $name }}
      containers:
        - name: prometheus-adapter
          image: registry.k8s.io/prometheus-adapter/prometheus-adapter:v0.12.0
          ports: [{ name: https, containerPort: 6443 }]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector: { app.kubernetes.io/name: prometheus-adapter }
  ports: [{ name: https, port: 443, targetPort: 6443 }]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.custom.metrics.k8s.io
spec:
  group: custom.metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: { name: {{ $name }}, namespace: {{ .Release.Namespace }}, port: 443 }
{{- end }}
---
