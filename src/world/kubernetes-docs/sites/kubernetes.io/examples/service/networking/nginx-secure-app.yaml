apiVersion: v1
kind: Service
metadata:
  name: my-nginx
  labels: { run: my-nginx }
spec:
  type: NodePort
  selector: { run: my-nginx }
  ports:
    - { name: http, protocol: TCP, port: 8080, targetPort: 80 }
    - { name: https, protocol: TCP, port: 443 }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-nginx
spec:
  replicas: 1
  selector:
    matchLabels: { run: my-nginx }
  template:
    metadata:
      labels: { run: my-nginx }
    spec:
      containers:
        - name: nginxhttps
          image: bprashanth/nginxhttps:1.0
          ports:
            - containerPort: 443
            - containerPort: 80
          volumeMounts:
            - { name: secret-volume, mountPath: /etc/nginx/ssl }
            - { name: configmap-volume, mountPath: /etc/nginx/conf.d }
      volumes:
        - { name: secret-volume, secret: { secretName: nginxsecret } }
        - { name: configmap-volume, configMap: { name: nginxconfigmap } }
