apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: random-generator
spec:
  replicas: 3
  selector:
    matchLabels: { app: random-generator }
  template:
    metadata:
      labels: { app: random-generator }
    spec:
      containers:
        - name: random-generator
          image: k8spatterns/random-generator:1.0
          ports:
            - containerPort: 8080
