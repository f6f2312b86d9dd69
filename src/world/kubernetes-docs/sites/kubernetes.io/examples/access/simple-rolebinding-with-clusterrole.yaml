apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: read-secrets, namespace: development }
subjects:
  - { kind: User, name: dave, apiGroup: rbac.authorization.k8s.io }
roleRef: { kind: ClusterRole, name: secret-reader, apiGroup: rbac.authorization.k8s.io }
