apiVersion: apps/v1
kind: Deployment
metadata:
  name: random-generator
spec:
  replicas: 6
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: random-generator }
  template:
    metadata:
      labels: { app: random-generator }
    spec:
      tolerations:
        - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
      containers:
        - name: random-generator
          image: k8spatterns/random-generator:1.0
          ports:
            - containerPort: 8080
          env:
            - { name: DELAY_STARTUP, value: "5" }
          livenessProbe:
            httpGet: { path: /actuator/health, port: 8080 }
            initialDelaySeconds: 20
          readinessProbe:
            exec: { command: [stat, /tmp/random-generator-ready] }
