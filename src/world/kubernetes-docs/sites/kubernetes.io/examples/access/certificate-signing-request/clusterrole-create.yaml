apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: csr-creator
rules:
  - {
      apiGroups: [certificates.k8s.io],
      resources: [certificatesigningrequests],
      verbs: [create, get, list, watch],
    }
