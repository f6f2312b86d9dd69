apiVersion: v1
kind: LimitRange
metadata:
  name: storagelimits
spec:
  limits:
    - type: PersistentVolumeClaim
      min: { storage: 1Gi }
      max: { storage: 2Gi }
