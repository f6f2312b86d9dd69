apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: keda-operator
rules:
  - apiGroups: [keda.sh]
    resources: ["*"]
    verbs: ["*"]
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: ["*"]
  - apiGroups: [apps]
    resources: ["*"]
    verbs: [get, list, watch, patch, update]
  - apiGroups: [""]
    resources: [events, pods, secrets]
    verbs: [get, list, watch, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: keda-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: keda-operator
subjects:
  - kind: ServiceAccount
    name: keda-operator
    namespace: {{ .Release.Namespace }}
---
{{- range $name, $image := dict "keda-operator" "keda" "keda-operator-metrics-apiserver" "keda-metrics-apiserver" "keda-admission-webhooks" "keda-admission-webhooks" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  labels:
    app: {{ $name }}
spec:
  selector:
    matchLabels:
      app: {{ $name }}
  template:
    metadata:
      labels:
        app: {{ $name }}
    spec:
      serviceAccountName: {{ $name }}
      containers:
        - name: {{ $name }}
          image: ghcr.io/kedacore/{{ $image }}:2.18.2
          ports:
            - containerPort: 8080
            - containerPort: {{ get (dict "keda" 9666 "keda-metrics-apiserver" 6443 "keda-admission-webhooks" 9443) $image }}
---
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: keda-operator
spec:
  selector: { app: keda-operator }
  ports: [{ name: metricsservice, port: 9666 }]
---
apiVersion: v1
kind: Service
metadata:
  name: keda-operator-metrics-apiserver
spec:
  selector: { app: keda-operator-metrics-apiserver }
  ports: [{ name: https, port: 443, targetPort: 6443 }]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.external.metrics.k8s.io
spec:
  group: external.metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: { name: keda-operator-metrics-apiserver, namespace: "{{ .Release.Namespace }}", port: 443 }
