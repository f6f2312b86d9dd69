apiVersion: v1
kind: Pod
metadata:
  name: non-root
spec:
  securityContext: { runAsNonRoot: true }
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
