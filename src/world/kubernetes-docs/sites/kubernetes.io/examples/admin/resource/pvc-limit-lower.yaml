apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pvc-limit-lower
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 500Mi }
