apiVersion: v1
kind: ServiceAccount
metadata: { name: vpa-recommender, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "system:vpa-recommender" }
rules:
  - { apiGroups: [autoscaling.k8s.io], resources: [verticalpodautoscalers], verbs: [get, list, watch] }
  - { apiGroups: [apps], resources: ["*"], verbs: [get, list, watch] }
  - { apiGroups: [metrics.k8s.io], resources: [pods], verbs: [get, list] }
  - { apiGroups: [autoscaling.k8s.io], resources: [verticalpodautoscalers/status], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: "system:vpa-recommender" }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:vpa-recommender" }
subjects: [{ kind: ServiceAccount, name: vpa-recommender, namespace: kube-system }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: vpa-updater, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "system:vpa-updater" }
rules:
  - { apiGroups: [autoscaling.k8s.io], resources: [verticalpodautoscalers], verbs: [get, list, watch] }
  - { apiGroups: [apps], resources: ["*"], verbs: [get, list, watch] }
  - { apiGroups: [""], resources: [pods], verbs: [get, list, watch] }
  - { apiGroups: [""], resources: [pods/eviction, pods/resize], verbs: [create, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: "system:vpa-updater" }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:vpa-updater" }
subjects: [{ kind: ServiceAccount, name: vpa-updater, namespace: kube-system }]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: vpa-admission-controller, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: "system:vpa-admission-controller" }
rules:
  - { apiGroups: [autoscaling.k8s.io], resources: [verticalpodautoscalers], verbs: [get, list, watch] }
  - { apiGroups: [apps], resources: ["*"], verbs: [get, list, watch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: "system:vpa-admission-controller" }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:vpa-admission-controller" }
subjects: [{ kind: ServiceAccount, name: vpa-admission-controller, namespace: kube-system }]
