apiVersion: apps/v1
kind: Deployment
metadata: { name: vpa-updater, namespace: kube-system }
spec:
  selector:
    matchLabels: { app: vpa-updater }
  template:
    metadata:
      labels: { app: vpa-updater }
    spec:
      serviceAccountName: vpa-updater
      containers:
        - name: updater
          image: registry.k8s.io/autoscaling/vpa-updater:1.5.1
