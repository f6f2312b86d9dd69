apiVersion: v1
kind: ReplicationController
metadata: { name: rcsise, namespace: other }
spec:
  replicas: 2
  selector: { app: sise }
  template:
    metadata: { labels: { app: sise } }
    spec:
      containers:
        - name: sise
          image: quay.io/openshiftlabs/simpleservice:0.5.0
          ports: [{ containerPort: 9876 }]
