apiVersion: v1
kind: ServiceAccount
metadata: { name: kube-dns-autoscaler, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: system:kube-dns-autoscaler
rules:
  - { apiGroups: [""], resources: [nodes], verbs: [list, watch] }
  - { apiGroups: [""], resources: [replicationcontrollers/scale], verbs: [get, update] }
  - { apiGroups: [apps], resources: [deployments/scale, replicasets/scale], verbs: [get, update] }
  - { apiGroups: [""], resources: [configmaps], verbs: [get, create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: system:kube-dns-autoscaler
subjects:
  - { kind: ServiceAccount, name: kube-dns-autoscaler, namespace: kube-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:kube-dns-autoscaler }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kube-dns-autoscaler
  namespace: kube-system
  labels: { k8s-app: kube-dns-autoscaler, kubernetes.io/cluster-service: "true" }
spec:
  selector:
    matchLabels: { k8s-app: kube-dns-autoscaler }
  template:
    metadata:
      labels: { k8s-app: kube-dns-autoscaler }
    spec:
      priorityClassName: system-cluster-critical
      serviceAccountName: kube-dns-autoscaler
      nodeSelector: { kubernetes.io/os: linux }
      tolerations:
        - { key: CriticalAddonsOnly, operator: Exists }
      containers:
        - name: autoscaler
          image: registry.k8s.io/cpa/cluster-proportional-autoscaler:1.8.4
          command:
            - /cluster-proportional-autoscaler
            - --namespace=kube-system
            - --configmap=kube-dns-autoscaler
            # Deployment/coredns, say: what is to grow with the cluster.
            - --target=<SCALE_TARGET>
            - --default-params={"linear":{"coresPerReplica":256,"nodesPerReplica":16,"preventSinglePointFailure":true,"includeUnschedulableNodes":true}}
            - --logtostderr=true
            - --v=2
          resources:
            requests: { cpu: 20m, memory: 10Mi }
