apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: list-events-default-service-account
spec:
  distinguisherMethod: { type: ByUser }
  matchingPrecedence: 8000
  priorityLevelConfiguration: { name: catch-all }
  rules:
    - resourceRules:
        - apiGroups: ["*"]
          namespaces: [default]
          resources: [events]
          verbs: [list]
      subjects:
        - kind: ServiceAccount
          serviceAccount: { name: default, namespace: default }
