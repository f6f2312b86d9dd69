apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # Who changes pods, with all that is said.
  - level: RequestResponse
    resources: [{ group: "", resources: [pods] }]
  - level: Metadata
    resources: [{ group: "", resources: [pods/log, pods/status] }]
  - level: None
    users: ["system:kube-proxy"]
    verbs: [watch]
    resources: [{ group: "", resources: [endpoints, services] }]
  - level: None
    userGroups: ["system:authenticated"]
    nonResourceURLs: [/api*, /version]
  - level: Request
    resources: [{ group: "", resources: [configmaps] }]
    namespaces: [kube-system]
  - level: Metadata
    resources: [{ group: "", resources: [secrets, configmaps] }]
  - level: Metadata
    omitStages: [RequestReceived]
