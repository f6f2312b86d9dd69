apiVersion: v1
kind: Pod
metadata:
  name: privileged
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      securityContext: { privileged: true }
