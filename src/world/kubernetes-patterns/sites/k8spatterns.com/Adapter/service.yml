apiVersion: v1
kind: Service
metadata:
  name: random-generator
spec:
  type: NodePort
  selector: { app: random-generator }
  ports:
    - { name: random, port: 8080 }
    - { name: prometheus, port: 9889 }
