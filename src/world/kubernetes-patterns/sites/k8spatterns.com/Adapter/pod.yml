apiVersion: v1
kind: Pod
metadata:
  name: random-generator
  labels: { app: random-generator }
spec:
  containers:
    - name: main
      image: k8spatterns/random-generator:1.0
      env:
        - { name: LOG_FILE, value: /tmp/logs/random.log }
      ports:
        - containerPort: 8080
      volumeMounts:
        - { name: log-volume, mountPath: /tmp/logs }
    - name: adapter
      image: k8spatterns/random-generator-exporter
      env:
        - { name: LOG_FILE, value: /tmp/logs/random.log }
      ports:
        - containerPort: 9889
      volumeMounts:
        - { name: log-volume, mountPath: /tmp/logs }
  volumes:
    - name: log-volume
      emptyDir: {}
