apiVersion: v1
kind: LimitRange
metadata:
  name: cpu-resource-constraint
spec:
  limits:
    - type: Container
      default: { cpu: 500m }
      defaultRequest: { cpu: 500m }
      min: { cpu: 100m }
      max: { cpu: "1" }
