apiVersion: v1
kind: Service
metadata: { name: simpleservice }
spec:
  selector: { app: sise }
  ports: [{ port: 80, targetPort: 9876 }]
