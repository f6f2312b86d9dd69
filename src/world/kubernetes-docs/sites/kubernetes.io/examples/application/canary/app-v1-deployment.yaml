apiVersion: apps/v1
kind: Deployment
metadata:
  name: canary-demo-stable
  labels: { app: canary-demo, track: stable }
spec:
  replicas: 3
  selector:
    matchLabels: { app: canary-demo, track: stable }
  template:
    metadata:
      labels: { app: canary-demo, track: stable }
    spec:
      containers:
        - name: canary-demo
          image: gcr.io/google-samples/hello-app:1.0
          env:
            - { name: VERSION, value: v1 }
          ports:
            - containerPort: 8080
