apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ssd-driver
  labels: { app: nginx }
spec:
  selector:
    matchLabels: { app: ssd-driver-pod }
  template:
    metadata:
      labels: { app: ssd-driver-pod }
    spec:
      nodeSelector: { ssd: "true" }
      containers:
        - name: example-container
          image: registry.k8s.io/pause:3.10
