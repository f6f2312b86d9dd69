apiVersion: v1
kind: ReplicationController
metadata:
  name: my-nginx-v4
spec:
  replicas: 5
  selector: { app: nginx, deployment: v4 }
  template:
    metadata:
      labels: { app: nginx, deployment: v4 }
    spec:
      containers:
        - name: nginx
          image: nginx:1.16.1
          args: [nginx, -T]
          ports:
            - containerPort: 80
