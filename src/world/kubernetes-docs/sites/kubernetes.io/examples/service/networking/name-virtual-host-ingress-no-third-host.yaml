apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: name-virtual-host-ingress-no-third-host
spec:
  rules:
    - host: first.bar.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: service1, port: { number: 80 } } } }
    - host: second.bar.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: service2, port: { number: 80 } } } }
    - http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: service3, port: { number: 80 } } } }
