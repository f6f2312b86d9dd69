apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: example-nfs
provisioner: example.com/external-nfs
parameters: { server: nfs-server.example.com, path: /share, readOnly: "false" }
