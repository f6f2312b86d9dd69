apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rabbitmq
  labels: { component: rabbitmq }
spec:
  replicas: 1
  serviceName: rabbitmq-service
  selector:
    matchLabels: { app.kubernetes.io/name: task-queue, app.kubernetes.io/component: rabbitmq }
  template:
    metadata:
      labels: { app.kubernetes.io/name: task-queue, app.kubernetes.io/component: rabbitmq }
    spec:
      containers:
        - name: rabbitmq
          image: rabbitmq
          ports:
            - containerPort: 5672
          resources:
            requests: { memory: 16M }
            limits: { cpu: 250m, memory: 512M }
          volumeMounts:
            - { name: rabbitmq-data, mountPath: /var/lib/rabbitmq }
      volumes:
        - { name: rabbitmq-data, emptyDir: {} }
