apiVersion: v1
kind: Pod
metadata:
  name: pod-with-tcp-socket-healthcheck
spec:
  containers:
    - name: redis
      image: redis
      livenessProbe:
        tcpSocket: { port: 6379 }
        initialDelaySeconds: 30
        timeoutSeconds: 1
      ports:
        - containerPort: 6379
