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
        - { name: LOG_URL, value: "http://localhost:9009" }
      ports:
        - containerPort: 8080
    - name: ambassador
      image: k8spatterns/random-generator-log-ambassador
