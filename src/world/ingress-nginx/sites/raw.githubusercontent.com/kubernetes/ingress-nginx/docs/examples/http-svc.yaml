apiVersion: apps/v1
kind: Deployment
metadata:
  name: http-svc
  labels: { app: http-svc }
spec:
  selector:
    matchLabels: { app: http-svc }
  template:
    metadata:
      labels: { app: http-svc }
    spec:
      containers:
        - name: http-svc
          image: registry.k8s.io/e2e-test-images/echoserver:2.3
          ports:
            - containerPort: 8080
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
---
apiVersion: v1
kind: Service
metadata:
  name: http-svc
  labels: { app: http-svc }
spec:
  selector: { app: http-svc }
  ports:
    - { name: http, port: 80, targetPort: 8080 }
