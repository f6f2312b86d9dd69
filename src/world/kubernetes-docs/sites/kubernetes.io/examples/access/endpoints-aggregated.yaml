# Lets those who may edit a namespace write its Endpoints, too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: custom:aggregate-to-edit:endpoints
  labels: { rbac.authorization.k8s.io/aggregate-to-edit: "true" }
rules:
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [create, delete, deletecollection, patch, update]
