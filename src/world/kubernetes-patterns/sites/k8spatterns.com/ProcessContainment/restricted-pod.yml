apiVersion: v1
kind: Pod
metadata:
  namespace: baseline-namespace
  name: restricted
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      securityContext:
        allowPrivilegeEscalation: false
        capabilities: { drop: [ALL] }
        seccompProfile: { type: RuntimeDefault }
        runAsNonRoot: true
        runAsUser: 10000
