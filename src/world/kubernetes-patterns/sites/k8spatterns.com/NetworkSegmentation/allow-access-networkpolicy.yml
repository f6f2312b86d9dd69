apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: allow-access-to-random
spec:
  podSelector:
    matchLabels: { app: random-generator }
  ingress:
    - from:
        - podSelector:
            matchLabels: { role: random-client }
      ports:
        - { protocol: TCP, port: 8080 }
