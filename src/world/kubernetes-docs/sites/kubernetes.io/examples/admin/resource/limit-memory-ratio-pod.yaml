apiVersion: v1
kind: LimitRange
metadata:
  name: limit-memory-ratio-pod
spec:
  limits:
    - type: Pod
      maxLimitRequestRatio: { memory: "2" }
