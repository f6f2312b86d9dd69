apiVersion: v1
kind: Service
metadata:
  name: www
spec:
  type: NodePort
  selector: { app: www }
  ports:
    - { name: http, port: 8080, targetPort: 80 }
