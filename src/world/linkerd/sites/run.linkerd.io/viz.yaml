apiVersion: v1
kind: Namespace
metadata:
  name: linkerd-viz
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metrics-api
  namespace: linkerd-viz
---
apiVersion: v1
kind: Service
metadata:
  name: metrics-api
  namespace: linkerd-viz
  labels:
    app: metrics-api
spec:
  type: ClusterIP
  selector:
    app: metrics-api
  ports:
    - name: main
      port: 8085
      targetPort: 8085
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: metrics-api
  namespace: linkerd-viz
  labels:
    app: metrics-api
spec:
  selector:
    matchLabels:
      app: metrics-api
  template:
    metadata:
      labels:
        app: metrics-api
    spec:
      serviceAccountName: metrics-api
      containers:
        - name: metrics-api
          image: cr.l5d.io/linkerd/metrics-api:edge-25.12.1
          args: []
          ports:
            - containerPort: 8085
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: prometheus
  namespace: linkerd-viz
---
apiVersion: v1
kind: Service
metadata:
  name: prometheus
  namespace: linkerd-viz
  labels:
    app: prometheus
spec:
  type: ClusterIP
  selector:
    app: prometheus
  ports:
    - name: main
      port: 9090
      targetPort: 9090
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prometheus
  namespace: linkerd-viz
  labels:
    app: prometheus
spec:
  selector:
    matchLabels:
      app: prometheus
  template:
    metadata:
      labels:
        app: prometheus
    spec:
      serviceAccountName: prometheus
      containers:
        - name: prometheus
          image: prom/prometheus:v3.8.0
          args: []
          ports:
            - containerPort: 9090
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tap
  namespace: linkerd-viz
---
apiVersion: v1
kind: Service
metadata:
  name: tap
  namespace: linkerd-viz
  labels:
    app: tap
spec:
  type: ClusterIP
  selector:
    app: tap
  ports:
    - name: main
      port: 8088
      targetPort: 8088
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tap
  namespace: linkerd-viz
  labels:
    app: tap
spec:
  selector:
    matchLabels:
      app: tap
  template:
    metadata:
      labels:
        app: tap
    spec:
      serviceAccountName: tap
      containers:
        - name: tap
          image: cr.l5d.io/linkerd/tap:edge-25.12.1
          args: []
          ports:
            - containerPort: 8088
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: tap-injector
  namespace: linkerd-viz
---
apiVersion: v1
kind: Service
metadata:
  name: tap-injector
  namespace: linkerd-viz
  labels:
    app: tap-injector
spec:
  type: ClusterIP
  selector:
    app: tap-injector
  ports:
    - name: main
      port: 8443
      targetPort: 8443
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tap-injector
  namespace: linkerd-viz
  labels:
    app: tap-injector
spec:
  selector:
    matchLabels:
      app: tap-injector
  template:
    metadata:
      labels:
        app: tap-injector
    spec:
      serviceAccountName: tap-injector
      containers:
        - name: tap-injector
          image: cr.l5d.io/linkerd/tap:edge-25.12.1
          args: []
          ports:
            - containerPort: 8443
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: web
  namespace: linkerd-viz
---
apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: linkerd-viz
  labels:
    app: web
spec:
  type: ClusterIP
  selector:
    app: web
  ports:
    - name: main
      port: 8084
      targetPort: 8084
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: linkerd-viz
  labels:
    app: web
spec:
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      serviceAccountName: web
      containers:
        - name: web
          image: cr.l5d.io/linkerd/web:edge-25.12.1
          args: []
          ports:
            - containerPort: 8084
