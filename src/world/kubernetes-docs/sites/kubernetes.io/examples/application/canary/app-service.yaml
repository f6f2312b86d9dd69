apiVersion: v1
kind: Service
metadata:
  name: canary-demo-svc
spec:
  # Both tracks have this label.
  selector: { app: canary-demo }
  ports:
    - { port: 80, targetPort: 8080 }
