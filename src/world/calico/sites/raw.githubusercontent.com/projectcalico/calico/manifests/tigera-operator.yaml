apiVersion: v1
kind: Namespace
metadata:
  name: tigera-operator
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: tigera-operator, namespace: tigera-operator }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tigera-operator
rules:
  - { apiGroups: [""], resources: [namespaces, serviceaccounts, services], verbs: ["*"] }
  - { apiGroups: [apiextensions.k8s.io, apps, operator.tigera.io], resources: ["*"], verbs: ["*"] }
  - { apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles, clusterrolebindings], verbs: ["*"] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tigera-operator
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: tigera-operator }
subjects: [{ kind: ServiceAccount, name: tigera-operator, namespace: tigera-operator }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tigera-operator, namespace: tigera-operator }
spec:
  selector:
    matchLabels: { name: tigera-operator }
  template:
    metadata:
      labels: { name: tigera-operator, k8s-app: tigera-operator }
    spec:
      serviceAccountName: tigera-operator
      hostNetwork: true
      tolerations: [{ operator: Exists }]
      containers: [{ name: tigera-operator, image: "quay.io/tigera/operator:v1.40.2" }]
