apiVersion: v1
kind: Pod
metadata:
  name: node-selector
spec:
  nodeSelector: { disktype: ssd }
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
