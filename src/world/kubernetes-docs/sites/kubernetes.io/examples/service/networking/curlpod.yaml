apiVersion: apps/v1
kind: Deployment
metadata:
  name: curl-deployment
spec:
  selector:
    matchLabels: { app: curlpod }
  template:
    metadata:
      labels: { app: curlpod }
    spec:
      containers:
        - name: curlpod
          image: radial/busyboxplus:curl
          command: [sh, -c, while true; do sleep 1; done]
          volumeMounts:
            - { name: secret-volume, mountPath: /etc/nginx/ssl }
      volumes:
        - name: secret-volume
          secret: { secretName: nginxsecret }
