apiVersion: apps/v1
kind: Deployment
metadata:
  name: emailservice
  labels: { app: emailservice }
spec:
  selector:
    matchLabels: { app: emailservice }
  template:
    metadata:
      labels: { app: emailservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/emailservice:v0.10.3
          ports:
            - containerPort: 8080
          env:
            - { name: PORT, value: "8080" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: emailservice
spec:
  selector: { app: emailservice }
  ports:
    - { port: 5000, targetPort: 8080 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkoutservice
  labels: { app: checkoutservice }
spec:
  selector:
    matchLabels: { app: checkoutservice }
  template:
    metadata:
      labels: { app: checkoutservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/checkoutservice:v0.10.3
          ports:
            - containerPort: 5050
          env:
            - { name: PORT, value: "5050" }
            - { name: PRODUCT_CATALOG_SERVICE_ADDR, value: "productcatalogservice:3550" }
            - { name: SHIPPING_SERVICE_ADDR, value: "shippingservice:50051" }
            - { name: PAYMENT_SERVICE_ADDR, value: "paymentservice:50051" }
            - { name: EMAIL_SERVICE_ADDR, value: "emailservice:5000" }
            - { name: CURRENCY_SERVICE_ADDR, value: "currencyservice:7000" }
            - { name: CART_SERVICE_ADDR, value: "cartservice:7070" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: checkoutservice
spec:
  selector: { app: checkoutservice }
  ports:
    - { port: 5050, targetPort: 5050 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: recommendationservice
  labels: { app: recommendationservice }
spec:
  selector:
    matchLabels: { app: recommendationservice }
  template:
    metadata:
      labels: { app: recommendationservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/recommendationservice:v0.10.3
          ports:
            - containerPort: 8080
          env:
            - { name: PORT, value: "8080" }
            - { name: PRODUCT_CATALOG_SERVICE_ADDR, value: "productcatalogservice:3550" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: recommendationservice
spec:
  selector: { app: recommendationservice }
  ports:
    - { port: 8080, targetPort: 8080 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frontend
  labels: { app: frontend }
spec:
  selector:
    matchLabels: { app: frontend }
  template:
    metadata:
      labels: { app: frontend }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/frontend:v0.10.3
          ports:
            - containerPort: 8080
          env:
            - { name: PORT, value: "8080" }
            - { name: PRODUCT_CATALOG_SERVICE_ADDR, value: "productcatalogservice:3550" }
            - { name: CURRENCY_SERVICE_ADDR, value: "currencyservice:7000" }
            - { name: CART_SERVICE_ADDR, value: "cartservice:7070" }
            - { name: RECOMMENDATION_SERVICE_ADDR, value: "recommendationservice:8080" }
            - { name: SHIPPING_SERVICE_ADDR, value: "shippingservice:50051" }
            - { name: CHECKOUT_SERVICE_ADDR, value: "checkoutservice:5050" }
            - { name: AD_SERVICE_ADDR, value: "adservice:9555" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: frontend
spec:
  selector: { app: frontend }
  ports:
    - { port: 80, targetPort: 8080 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paymentservice
  labels: { app: paymentservice }
spec:
  selector:
    matchLabels: { app: paymentservice }
  template:
    metadata:
      labels: { app: paymentservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/paymentservice:v0.10.3
          ports:
            - containerPort: 50051
          env:
            - { name: PORT, value: "50051" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: paymentservice
spec:
  selector: { app: paymentservice }
  ports:
    - { port: 50051, targetPort: 50051 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: productcatalogservice
  labels: { app: productcatalogservice }
spec:
  selector:
    matchLabels: { app: productcatalogservice }
  template:
    metadata:
      labels: { app: productcatalogservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/productcatalogservice:v0.10.3
          ports:
            - containerPort: 3550
          env:
            - { name: PORT, value: "3550" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: productcatalogservice
spec:
  selector: { app: productcatalogservice }
  ports:
    - { port: 3550, targetPort: 3550 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cartservice
  labels: { app: cartservice }
spec:
  selector:
    matchLabels: { app: cartservice }
  template:
    metadata:
      labels: { app: cartservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/cartservice:v0.10.3
          ports:
            - containerPort: 7070
          env:
            - { name: PORT, value: "7070" }
            - { name: REDIS_ADDR, value: "redis-cart:6379" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: cartservice
spec:
  selector: { app: cartservice }
  ports:
    - { port: 7070, targetPort: 7070 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: currencyservice
  labels: { app: currencyservice }
spec:
  selector:
    matchLabels: { app: currencyservice }
  template:
    metadata:
      labels: { app: currencyservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/currencyservice:v0.10.3
          ports:
            - containerPort: 7000
          env:
            - { name: PORT, value: "7000" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: currencyservice
spec:
  selector: { app: currencyservice }
  ports:
    - { port: 7000, targetPort: 7000 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shippingservice
  labels: { app: shippingservice }
spec:
  selector:
    matchLabels: { app: shippingservice }
  template:
    metadata:
      labels: { app: shippingservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/shippingservice:v0.10.3
          ports:
            - containerPort: 50051
          env:
            - { name: PORT, value: "50051" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: shippingservice
spec:
  selector: { app: shippingservice }
  ports:
    - { port: 50051, targetPort: 50051 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: adservice
  labels: { app: adservice }
spec:
  selector:
    matchLabels: { app: adservice }
  template:
    metadata:
      labels: { app: adservice }
    spec:
      containers:
        - name: server
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/adservice:v0.10.3
          ports:
            - containerPort: 9555
          env:
            - { name: PORT, value: "9555" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: adservice
spec:
  selector: { app: adservice }
  ports:
    - { port: 9555, targetPort: 9555 }
---
apiVersion: v1
kind: Service
metadata:
  name: frontend-external
spec:
  type: LoadBalancer
  selector: { app: frontend }
  ports:
    - { port: 80, targetPort: 8080 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-cart
  labels: { app: redis-cart }
spec:
  selector:
    matchLabels: { app: redis-cart }
  template:
    metadata:
      labels: { app: redis-cart }
    spec:
      containers:
        - name: server
          image: redis:alpine
          ports:
            - containerPort: 6379
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
---
apiVersion: v1
kind: Service
metadata:
  name: redis-cart
spec:
  selector: { app: redis-cart }
  ports:
    - { port: 6379, targetPort: 6379 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: loadgenerator
  labels: { app: loadgenerator }
spec:
  selector:
    matchLabels: { app: loadgenerator }
  template:
    metadata:
      labels: { app: loadgenerator }
    spec:
      containers:
        - name: main
          image: us-central1-docker.pkg.dev/google-samples/microservices-demo/loadgenerator:v0.10.3
          env:
            - { name: FRONTEND_ADDR, value: "frontend:80" }
            - { name: USERS, value: "10" }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
            limits: { cpu: 200m, memory: 128Mi }
