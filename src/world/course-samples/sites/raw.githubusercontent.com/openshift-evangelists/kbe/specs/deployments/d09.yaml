apiVersion: apps/v1
kind: Deployment
metadata: { name: sise-deploy }
spec:
  replicas: 2
  selector: { matchLabels: { app: sise } }
  template:
    metadata: { labels: { app: sise } }
    spec:
      containers:
        - name: sise
          image: quay.io/openshiftlabs/simpleservice:0.5.0
          ports: [{ containerPort: 9876 }]
          env: [{ name: SIMPLE_SERVICE_VERSION, value: "0.9" }]
