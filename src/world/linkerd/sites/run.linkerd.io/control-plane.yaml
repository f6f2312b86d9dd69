apiVersion: v1
kind: Namespace
metadata:
  name: linkerd
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: linkerd-config
  namespace: linkerd
data:
  linkerd-crds-chart-version: linkerd-crds-2025.12.1
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: linkerd-identity
  namespace: linkerd
---
apiVersion: v1
kind: Service
metadata:
  name: linkerd-identity
  namespace: linkerd
  labels:
    app: linkerd-identity
spec:
  type: ClusterIP
  selector:
    app: linkerd-identity
  ports:
    - name: main
      port: 8080
      targetPort: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: linkerd-identity
  namespace: linkerd
  labels:
    app: linkerd-identity
spec:
  selector:
    matchLabels:
      app: linkerd-identity
  template:
    metadata:
      labels:
        app: linkerd-identity
    spec:
      serviceAccountName: linkerd-identity
      containers:
        - name: identity
          image: cr.l5d.io/linkerd/controller:edge-25.12.1
          args: [identity]
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: linkerd-destination
  namespace: linkerd
---
apiVersion: v1
kind: Service
metadata:
  name: linkerd-destination
  namespace: linkerd
  labels:
    app: linkerd-destination
spec:
  type: ClusterIP
  selector:
    app: linkerd-destination
  ports:
    - name: main
      port: 8086
      targetPort: 8086
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: linkerd-destination
  namespace: linkerd
  labels:
    app: linkerd-destination
spec:
  selector:
    matchLabels:
      app: linkerd-destination
  template:
    metadata:
      labels:
        app: linkerd-destination
    spec:
      serviceAccountName: linkerd-destination
      containers:
        - name: destination
          image: cr.l5d.io/linkerd/controller:edge-25.12.1
          args: [destination]
          ports:
            - containerPort: 8086
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: linkerd-proxy-injector
  namespace: linkerd
---
apiVersion: v1
kind: Service
metadata:
  name: linkerd-proxy-injector
  namespace: linkerd
  labels:
    app: linkerd-proxy-injector
spec:
  type: ClusterIP
  selector:
    app: linkerd-proxy-injector
  ports:
    - name: main
      port: 443
      targetPort: 8443
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: linkerd-proxy-injector
  namespace: linkerd
  labels:
    app: linkerd-proxy-injector
spec:
  selector:
    matchLabels:
      app: linkerd-proxy-injector
  template:
    metadata:
      labels:
        app: linkerd-proxy-injector
    spec:
      serviceAccountName: linkerd-proxy-injector
      containers:
        - name: proxy-injector
          image: cr.l5d.io/linkerd/controller:edge-25.12.1
          args: [proxy-injector]
          ports:
            - containerPort: 8443
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: linkerd-proxy-injector-webhook-config
webhooks:
  - name: linkerd-proxy-injector-webhook-config.k8s.io
    failurePolicy: Ignore
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        name: linkerd-proxy-injector
        namespace: linkerd
        path: /
        port: 443
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
