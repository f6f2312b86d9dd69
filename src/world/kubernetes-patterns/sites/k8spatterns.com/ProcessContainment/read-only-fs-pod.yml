apiVersion: v1
kind: Pod
metadata:
  name: read-only-fs
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      securityContext: { readOnlyRootFilesystem: true }
