apiVersion: apps/v1
kind: Deployment
metadata: { name: vpa-recommender, namespace: kube-system }
spec:
  selector:
    matchLabels: { app: vpa-recommender }
  template:
    metadata:
      labels: { app: vpa-recommender }
    spec:
      serviceAccountName: vpa-recommender
      containers:
        - name: recommender
          image: registry.k8s.io/autoscaling/vpa-recommender:1.5.1
