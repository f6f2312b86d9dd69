apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: example-gateway-class
  labels: { example: grpc-routing }
spec:
  controllerName: gateway.envoyproxy.io/gatewayclass-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: example-gateway
  labels: { example: grpc-routing }
spec:
  gatewayClassName: example-gateway-class
  listeners:
    - { name: http, protocol: HTTP, port: 80 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: yages
  labels: { app: yages, example: grpc-routing }
spec:
  selector:
    matchLabels: { app: yages }
  template:
    metadata:
      labels: { app: yages }
    spec:
      containers:
        - name: yages
          image: ghcr.io/projectcontour/yages:v0.1.0
          ports:
            - containerPort: 9000
---
apiVersion: v1
kind: Service
metadata:
  name: yages
  labels: { app: yages, example: grpc-routing }
spec:
  selector: { app: yages }
  ports:
    - { name: http, port: 9000, targetPort: 9000 }
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata:
  name: yages
  labels: { example: grpc-routing }
spec:
  parentRefs:
    - name: example-gateway
  hostnames: [grpc-example.com]
  rules:
    - backendRefs: [{ name: yages, port: 9000 }]
