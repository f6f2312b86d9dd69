apiVersion: apps/v1
kind: Deployment
metadata:
  name: podinfo
spec:
  selector:
    matchLabels: { app: podinfo }
  template:
    metadata:
      labels: { app: podinfo }
    spec:
      containers:
        - name: podinfod
          image: ghcr.io/stefanprodan/podinfo:6.14.1
          ports:
            - { name: http, containerPort: 9898 }
            - { name: grpc, containerPort: 9999 }
          readinessProbe:
            httpGet: { path: /readyz, port: http }
          resources:
            requests: { cpu: 100m, memory: 64Mi }
