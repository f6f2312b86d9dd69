apiVersion: autoscaling.k8s.io/v1
kind: VerticalPodAutoscaler
metadata:
  name: hamster-vpa
spec:
  targetRef: { apiVersion: apps/v1, kind: Deployment, name: hamster }
  resourcePolicy:
    containerPolicies:
      - containerName: "*"
        minAllowed: { cpu: 100m, memory: 50Mi }
        maxAllowed: { cpu: 1, memory: 500Mi }
        controlledResources: [cpu, memory]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hamster
spec:
  replicas: 2
  selector:
    matchLabels: { app: hamster }
  template:
    metadata:
      labels: { app: hamster }
    spec:
      containers:
        - name: hamster
          image: ubuntu:24.04
          command: [/bin/sh, -c, "while true; do timeout 0.5s yes >/dev/null; sleep 0.5s; done"]
          resources:
            requests: { cpu: 100m, memory: 50Mi }
