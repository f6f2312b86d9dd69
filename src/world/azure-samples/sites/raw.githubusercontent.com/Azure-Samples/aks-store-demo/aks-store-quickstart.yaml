apiVersion: apps/v1
kind: StatefulSet
metadata: { name: rabbitmq }
spec:
  serviceName: rabbitmq
  selector: { matchLabels: { app: rabbitmq } }
  template:
    metadata: { labels: { app: rabbitmq } }
    spec:
      containers:
        - name: rabbitmq
          image: mcr.microsoft.com/mirror/docker/library/rabbitmq:3.10-management-alpine
          env:
            - { name: RABBITMQ_DEFAULT_USER, value: username }
            - { name: RABBITMQ_DEFAULT_PASS, value: password }
          resources: { requests: { cpu: 10m, memory: 128Mi }, limits: { cpu: 250m, memory: 256Mi } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: rabbitmq-enabled-plugins }
data: { rabbitmq_enabled_plugins: "[rabbitmq_management,rabbitmq_prometheus,rabbitmq_amqp1_0]." }
---
apiVersion: v1
kind: Service
metadata: { name: rabbitmq }
spec:
  selector: { app: rabbitmq }
  ports: [{ name: rabbitmq-amqp, port: 5672 }, { name: rabbitmq-http, port: 15672 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: order-service }
spec:
  selector: { matchLabels: { app: order-service } }
  template:
    metadata: { labels: { app: order-service } }
    spec:
      containers:
        - name: order-service
          image: ghcr.io/azure-samples/aks-store-demo/order-service:latest
          env:
            - { name: ORDER_QUEUE_HOSTNAME, value: rabbitmq }
            - { name: ORDER_QUEUE_PORT, value: "5672" }
            - { name: ORDER_QUEUE_USERNAME, value: username }
            - { name: ORDER_QUEUE_PASSWORD, value: password }
            - { name: ORDER_QUEUE_NAME, value: orders }
          ports: [{ containerPort: 3000 }]
          readinessProbe: { httpGet: { path: /health, port: 3000 }, initialDelaySeconds: 3, periodSeconds: 5 }
          livenessProbe: { httpGet: { path: /health, port: 3000 }, initialDelaySeconds: 3, periodSeconds: 5 }
          resources: { requests: { cpu: 1m, memory: 50Mi }, limits: { cpu: 75m, memory: 128Mi } }
      initContainers:
        - name: wait-for-rabbitmq
          image: busybox
          command: [sh, -c, "until nc -zv rabbitmq 5672; do sleep 2; done"]
---
apiVersion: v1
kind: Service
metadata: { name: order-service }
spec:
  selector: { app: order-service }
  ports: [{ name: http, port: 3000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: product-service }
spec:
  selector: { matchLabels: { app: product-service } }
  template:
    metadata: { labels: { app: product-service } }
    spec:
      containers:
        - name: product-service
          image: ghcr.io/azure-samples/aks-store-demo/product-service:latest
          ports: [{ containerPort: 3002 }]
          readinessProbe: { httpGet: { path: /health, port: 3002 }, initialDelaySeconds: 3, periodSeconds: 5 }
          livenessProbe: { httpGet: { path: /health, port: 3002 }, initialDelaySeconds: 3, periodSeconds: 5 }
          resources: { requests: { cpu: 1m, memory: 1Mi }, limits: { cpu: 1m, memory: 7Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: product-service }
spec:
  selector: { app: product-service }
  ports: [{ name: http, port: 3002 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: store-front }
spec:
  selector: { matchLabels: { app: store-front } }
  template:
    metadata: { labels: { app: store-front } }
    spec:
      containers:
        - name: store-front
          image: ghcr.io/azure-samples/aks-store-demo/store-front:latest
          ports: [{ containerPort: 8080 }]
          readinessProbe: { httpGet: { path: /health, port: 8080 }, initialDelaySeconds: 3, periodSeconds: 5 }
          livenessProbe: { httpGet: { path: /health, port: 8080 }, initialDelaySeconds: 3, periodSeconds: 5 }
          resources: { requests: { cpu: 1m, memory: 200Mi }, limits: { cpu: 1, memory: 512Mi } }
---
apiVersion: v1
kind: Service
metadata: { name: store-front }
spec:
  type: LoadBalancer
  selector: { app: store-front }
  ports: [{ port: 80, targetPort: 8080 }]
