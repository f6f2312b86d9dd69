apiVersion: v1
kind: Pod
metadata:
  name: random-generator
  labels: { app: random-generator }
spec:
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
      env:
        - name: PATTERN
          valueFrom:
            configMapKeyRef: { name: random-generator-config, key: pattern }
        - { name: LOG_FILE, value: /tmp/logs/random.log }
      volumeMounts:
        - { name: log-volume, mountPath: /tmp/logs }
  volumes:
    - name: log-volume
      persistentVolumeClaim: { claimName: random-generator-log }
