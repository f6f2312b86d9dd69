apiVersion: v1
kind: Pod
metadata:
  namespace: baseline-namespace
  name: restricted-warning
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
