apiVersion: v1
entries:
  reloader:
    - name: reloader
      version: 2.2.5
      appVersion: v1.4.10
      description: Rolls workloads out anew when their ConfigMaps and Secrets change.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: reloader-reloader
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: reloader-reloader-role
rules:
  - apiGroups: [""]
    resources: [configmaps, secrets]
    verbs: [get, list, watch]
  - apiGroups: [apps]
    resources: [daemonsets, deployments, statefulsets]
    verbs: [get, list, patch, update, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: reloader-reloader-role-binding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: reloader-reloader-role
subjects:
  - kind: ServiceAccount
    name: reloader-reloader
    namespace: "{{ .Release.Namespace }}"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reloader-reloader
spec:
  selector:
    matchLabels:
      app: reloader-reloader
  template:
    metadata:
      labels:
        app: reloader-reloader
    spec:
      serviceAccountName: reloader-reloader
      containers:
        - name: reloader-reloader
          image: ghcr.io/stakater/reloader:v1.4.10
          ports:
            - name: http
              containerPort: 9090
