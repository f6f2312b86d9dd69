# Kubarium's clusters make volumes of this class by themselves: the pod only stands for their provisioner.
apiVersion: v1
kind: Namespace
metadata: { name: local-path-storage }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: local-path-provisioner, namespace: local-path-storage }
spec:
  selector:
    matchLabels: { app: local-path-provisioner }
  template:
    metadata:
      labels: { app: local-path-provisioner }
    spec:
      containers: [{ name: local-path-provisioner, image: "rancher/local-path-provisioner:v0.0.32" }]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: local-path }
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
