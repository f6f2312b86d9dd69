apiVersion: v1
kind: Service
metadata:
  name: nginx-service
spec:
  selector: { app: nginx }
  ports:
    - { port: 8000, protocol: TCP, targetPort: 80 }
