apiVersion: v1
kind: Service
metadata: { name: thesvc, namespace: other }
spec:
  selector: { app: sise }
  ports: [{ port: 80, targetPort: 9876 }]
