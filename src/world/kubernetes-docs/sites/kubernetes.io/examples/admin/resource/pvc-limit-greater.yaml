apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: pvc-limit-greater
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 5Gi }
