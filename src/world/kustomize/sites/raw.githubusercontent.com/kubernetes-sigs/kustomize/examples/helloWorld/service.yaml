apiVersion: v1
kind: Service
metadata:
  name: the-service
spec:
  type: LoadBalancer
  selector: { deployment: hello }
  ports:
    - { port: 8666, targetPort: 8080, protocol: TCP }
