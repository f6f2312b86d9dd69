apiVersion: apps/v1
kind: DaemonSet
metadata: { name: ip-masq-agent, namespace: kube-system }
spec:
  selector:
    matchLabels: { k8s-app: ip-masq-agent }
  template:
    metadata:
      labels: { k8s-app: ip-masq-agent }
    spec:
      hostNetwork: true
      containers:
        - name: ip-masq-agent
          image: registry.k8s.io/networking/ip-masq-agent:v2.8.0
          securityContext:
            privileged: false
            capabilities: { add: [NET_ADMIN, NET_RAW] }
          volumeMounts:
            - { name: config, mountPath: /etc/config }
      volumes:
        # Without this ConfigMap the agent goes by its own ranges.
        - name: config
          configMap:
            name: ip-masq-agent
            optional: true
            items:
              - { key: config, path: ip-masq-agent }
