apiVersion: v1
kind: ServiceAccount
metadata: { name: calico-node, namespace: kube-system }
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: calico-node, namespace: kube-system, labels: { k8s-app: calico-node } }
spec:
  selector:
    matchLabels: { k8s-app: calico-node }
  template:
    metadata:
      labels: { k8s-app: calico-node }
    spec:
      serviceAccountName: calico-node
      nodeSelector: { kubernetes.io/os: linux }
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations: [{ operator: Exists }]
      volumes: [{ name: cni-net-dir, hostPath: { path: /etc/cni/net.d } }]
      initContainers:
        - name: install-cni
          image: quay.io/calico/cni:v3.31.2
          command: [sh, -c, 'echo "$CNI_NETWORK_CONFIG" > /host/etc/cni/net.d/10-calico.conflist']
          env:
            - name: CNI_NETWORK_CONFIG
              value: '{ "name": "k8s-pod-network", "cniVersion": "0.3.1", "plugins": [{ "type": "calico" }] }'
          volumeMounts: [{ name: cni-net-dir, mountPath: /host/etc/cni/net.d }]
      containers:
        - name: calico-node
          image: quay.io/calico/node:v3.31.2
          env:
            - name: CLUSTER_TYPE
              value: k8s,bgp
            # - name: CALICO_IPV4POOL_CIDR
            #   value: "192.168.0.0/16"
          resources:
            requests: { cpu: 250m }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: calico-kube-controllers, namespace: kube-system }
spec:
  selector:
    matchLabels: { k8s-app: calico-kube-controllers }
  template:
    metadata:
      labels: { k8s-app: calico-kube-controllers }
    spec:
      tolerations: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }]
      containers: [{ name: calico-kube-controllers, image: "quay.io/calico/kube-controllers:v3.31.2" }]
