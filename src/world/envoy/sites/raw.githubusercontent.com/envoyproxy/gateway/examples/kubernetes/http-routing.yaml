apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: example-gateway-class
  labels: { example: http-routing }
spec:
  controllerName: gateway.envoyproxy.io/gatewayclass-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: example-gateway
  labels: { example: http-routing }
spec:
  gatewayClassName: example-gateway-class
  listeners:
    - { name: http, protocol: HTTP, port: 80 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: example-backend
  labels: { example: http-routing }
spec:
  selector:
    matchLabels: { app: example-backend }
  template:
    metadata:
      labels: { app: example-backend }
    spec:
      containers:
        - name: example-backend
          image: gcr.io/k8s-staging-gateway-api/echo-basic:v20231214-v1.0.0-140-gf544a46e
          ports:
            - containerPort: 3000
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
---
apiVersion: v1
kind: Service
metadata:
  name: example-svc
  labels: { example: http-routing }
spec:
  selector: { app: example-backend }
  ports:
    - { name: http, port: 8080, targetPort: 3000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: foo-backend
  labels: { example: http-routing }
spec:
  selector:
    matchLabels: { app: foo-backend }
  template:
    metadata:
      labels: { app: foo-backend }
    spec:
      containers:
        - name: foo-backend
          image: gcr.io/k8s-staging-gateway-api/echo-basic:v20231214-v1.0.0-140-gf544a46e
          ports:
            - containerPort: 3000
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
---
apiVersion: v1
kind: Service
metadata:
  name: foo-svc
  labels: { example: http-routing }
spec:
  selector: { app: foo-backend }
  ports:
    - { name: http, port: 8080, targetPort: 3000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bar-backend
  labels: { example: http-routing }
spec:
  selector:
    matchLabels: { app: bar-backend }
  template:
    metadata:
      labels: { app: bar-backend }
    spec:
      containers:
        - name: bar-backend
          image: gcr.io/k8s-staging-gateway-api/echo-basic:v20231214-v1.0.0-140-gf544a46e
          ports:
            - containerPort: 3000
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
---
apiVersion: v1
kind: Service
metadata:
  name: bar-svc
  labels: { example: http-routing }
spec:
  selector: { app: bar-backend }
  ports:
    - { name: http, port: 8080, targetPort: 3000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bar-canary-backend
  labels: { example: http-routing }
spec:
  selector:
    matchLabels: { app: bar-canary-backend }
  template:
    metadata:
      labels: { app: bar-canary-backend }
    spec:
      containers:
        - name: bar-canary-backend
          image: gcr.io/k8s-staging-gateway-api/echo-basic:v20231214-v1.0.0-140-gf544a46e
          ports:
            - containerPort: 3000
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
---
apiVersion: v1
kind: Service
metadata:
  name: bar-canary-svc
  labels: { example: http-routing }
spec:
  selector: { app: bar-canary-backend }
  ports:
    - { name: http, port: 8080, targetPort: 3000 }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: example-route
  labels: { example: http-routing }
spec:
  parentRefs:
    - name: example-gateway
  hostnames: [example.com]
  rules:
    - backendRefs: [{ name: example-svc, port: 8080 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: foo-route
  labels: { example: http-routing }
spec:
  parentRefs:
    - name: example-gateway
  hostnames: [foo.example.com]
  rules:
    - matches:
        - path: { type: PathPrefix, value: /login }
      backendRefs: [{ name: foo-svc, port: 8080 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: bar-route
  labels: { example: http-routing }
spec:
  parentRefs:
    - name: example-gateway
  hostnames: [bar.example.com]
  rules:
    - matches:
        - headers: [{ name: env, value: canary }]
      backendRefs: [{ name: bar-canary-svc, port: 8080 }]
    - backendRefs: [{ name: bar-svc, port: 8080 }]
