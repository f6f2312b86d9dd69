apiVersion: v1
kind: Pod
metadata: { name: labelex, labels: { env: development } }
spec:
  containers:
    - name: sise
      image: quay.io/openshiftlabs/simpleservice:0.5.0
      ports: [{ containerPort: 9876 }]
