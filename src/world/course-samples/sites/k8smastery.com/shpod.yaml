apiVersion: v1
kind: Namespace
metadata: { name: shpod }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: shpod, namespace: shpod }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: shpod }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects: [{ kind: ServiceAccount, name: shpod, namespace: shpod }]
---
apiVersion: v1
kind: Pod
metadata: { name: shpod, namespace: shpod }
spec:
  serviceAccountName: shpod
  containers:
    - name: shpod
      image: bretfisher/shpod
      stdin: true
      tty: true
      env: [{ name: HOSTIP, valueFrom: { fieldRef: { fieldPath: status.hostIP } } }]
