apiVersion: v1
kind: Service
metadata:
  name: random-generator
spec:
  selector: { app: random-generator }
  ports:
    - { port: 80, targetPort: 8080 }
