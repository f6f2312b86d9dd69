apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: low-latency
  annotations: { storageclass.kubernetes.io/is-default-class: "false" }
provisioner: csi-driver.example-vendor.example
reclaimPolicy: Retain
allowVolumeExpansion: true
volumeBindingMode: WaitForFirstConsumer
mountOptions: [discard]
parameters: { guaranteedReadWriteLatency: "true" }
