apiVersion: v1
kind: LimitRange
metadata:
  name: mem-min-max-demo-lr
spec:
  limits:
    - type: Container
      min: { memory: 500Mi }
      max: { memory: 1Gi }
