apiVersion: v1
kind: Pod
metadata: { name: labelexother, labels: { env: production, owner: michael } }
spec:
  containers:
    - name: sise
      image: quay.io/openshiftlabs/simpleservice:0.5.0
      ports: [{ containerPort: 9876 }]
