apiVersion: v1
kind: Pod
metadata:
  name: drop-caps
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      securityContext:
        capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] }
