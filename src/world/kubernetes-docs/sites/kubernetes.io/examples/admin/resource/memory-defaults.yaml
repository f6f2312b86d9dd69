apiVersion: v1
kind: LimitRange
metadata:
  name: mem-limit-range
spec:
  limits:
    - type: Container
      default: { memory: 512Mi }
      defaultRequest: { memory: 256Mi }
