apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rg
spec:
  replicas: 2
  serviceName: random-generator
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
          env:
            - { name: LOG_FILE, value: "/opt/logs/random.log" }
          volumeMounts:
            - { name: logs, mountPath: /opt/logs }
  volumeClaimTemplates:
    - metadata:
        name: logs
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Mi }
