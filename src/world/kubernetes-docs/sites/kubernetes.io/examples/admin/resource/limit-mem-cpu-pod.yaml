apiVersion: v1
kind: LimitRange
metadata:
  name: limit-mem-cpu-per-pod
spec:
  limits:
    - type: Pod
      max: { cpu: "2", memory: 2Gi }
