apiVersion: v1
kind: Pod
metadata:
  name: non-root-with-uid
spec:
  securityContext: { runAsUser: 10000, runAsNonRoot: true }
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
