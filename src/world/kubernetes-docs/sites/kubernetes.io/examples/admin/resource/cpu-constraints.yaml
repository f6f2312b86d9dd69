apiVersion: v1
kind: LimitRange
metadata:
  name: cpu-min-max-demo-lr
spec:
  limits:
    - type: Container
      min: { cpu: 200m }
      max: { cpu: 800m }
