apiVersion: v1
kind: Pod
metadata:
  name: high-priority
spec:
  priorityClassName: high
  containers:
    - name: high-priority
      image: ubuntu
      command: [/bin/sh]
      args: [-c, while true; do echo hello; sleep 10;done]
      resources:
        requests: { memory: 10Gi, cpu: 500m }
        limits: { memory: 10Gi, cpu: 500m }
