apiVersion: v1
kind: Pod
metadata:
  name: foo-app
  labels: { app: foo }
spec:
  containers:
    - name: foo-app
      image: registry.k8s.io/e2e-test-images/agnhost:2.39
      command: [/agnhost, serve-hostname, --http=true, --port=8080]
---
apiVersion: v1
kind: Service
metadata:
  name: foo-service
spec:
  selector: { app: foo }
  ports:
    - port: 8080
---
apiVersion: v1
kind: Pod
metadata:
  name: bar-app
  labels: { app: bar }
spec:
  containers:
    - name: bar-app
      image: registry.k8s.io/e2e-test-images/agnhost:2.39
      command: [/agnhost, serve-hostname, --http=true, --port=8080]
---
apiVersion: v1
kind: Service
metadata:
  name: bar-service
spec:
  selector: { app: bar }
  ports:
    - port: 8080
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: example-ingress
spec:
  rules:
    - http:
        paths:
          - path: /foo
            pathType: Prefix
            backend:
              service: { name: foo-service, port: { number: 8080 } }
          - path: /bar
            pathType: Prefix
            backend:
              service: { name: bar-service, port: { number: 8080 } }
