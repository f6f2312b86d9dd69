apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-problem-detector-v0.1
  namespace: kube-system
  labels: { k8s-app: node-problem-detector, version: v0.1, kubernetes.io/cluster-service: "true" }
spec:
  selector:
    matchLabels: { k8s-app: node-problem-detector, version: v0.1, kubernetes.io/cluster-service: "true" }
  template:
    metadata:
      labels: { k8s-app: node-problem-detector, version: v0.1, kubernetes.io/cluster-service: "true" }
    spec:
      hostNetwork: true
      containers:
        - name: node-problem-detector
          image: registry.k8s.io/node-problem-detector:v0.1
          securityContext: { privileged: true }
          resources:
            requests: { cpu: 20m, memory: 20Mi }
            limits: { cpu: 200m, memory: 100Mi }
          volumeMounts:
            - { name: log, mountPath: /log, readOnly: true }
      volumes:
        - { name: log, hostPath: { path: /var/log/ } }
