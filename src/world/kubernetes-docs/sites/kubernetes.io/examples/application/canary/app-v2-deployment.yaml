apiVersion: apps/v1
kind: Deployment
metadata:
  name: canary-demo-canary
  labels: { app: canary-demo, track: canary }
spec:
  replicas: 1
  selector:
    matchLabels: { app: canary-demo, track: canary }
  template:
    metadata:
      labels: { app: canary-demo, track: canary }
    spec:
      containers:
        - name: canary-demo
          image: gcr.io/google-samples/hello-app:2.0
          env:
            - { name: VERSION, value: v2 }
          ports:
            - containerPort: 8080
