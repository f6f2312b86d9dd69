apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local-storage
# Nobody makes volumes for it.
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
