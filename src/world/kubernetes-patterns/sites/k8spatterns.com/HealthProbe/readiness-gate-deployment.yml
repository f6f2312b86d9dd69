apiVersion: apps/v1
kind: Deployment
metadata:
  name: random-generator
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: random-generator }
  template:
    metadata:
      labels: { app: random-generator }
    spec:
      readinessGates:
        - conditionType: k8spatterns.com/RandomReady
      containers:
        - name: random-generator
          image: k8spatterns/random-generator:1.0
          ports:
            - containerPort: 8080
          readinessProbe:
            exec: { command: [stat, /tmp/random-generator-ready] }
            initialDelaySeconds: 20
