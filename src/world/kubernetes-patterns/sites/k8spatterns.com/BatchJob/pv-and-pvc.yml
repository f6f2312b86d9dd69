apiVersion: v1
kind: PersistentVolume
metadata:
  name: example
spec:
  accessModes: [ReadWriteOnce]
  capacity: { storage: 20Mi }
  storageClassName: standard
  hostPath: { path: /tmp/example }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: random-generator-log
spec:
  accessModes: [ReadWriteOnce]
  volumeName: example
  resources:
    requests: { storage: 20Mi }
