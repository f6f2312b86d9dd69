apiVersion: v1
kind: ReplicationController
metadata:
  name: my-nginx
spec:
  replicas: 5
  selector: { app: nginx, deployment: v3 }
  template:
    metadata:
      labels: { app: nginx, deployment: v3 }
    spec:
      containers:
        - name: nginx
          image: nginx:1.14.2
          args: [nginx, -T]
          ports:
            - containerPort: 80
