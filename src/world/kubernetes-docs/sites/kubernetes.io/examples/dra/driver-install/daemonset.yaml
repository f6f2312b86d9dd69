# Each worker gets a driver that makes up nine GPUs.
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: dra-example-driver-kubeletplugin, namespace: dra-tutorial }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: dra-example-driver }
  template:
    metadata:
      labels: { app.kubernetes.io/name: dra-example-driver }
    spec:
      priorityClassName: dra-driver-high-priority
      serviceAccountName: dra-example-driver-service-account
      containers:
        - name: plugin
          image: registry.k8s.io/dra-example-driver/dra-example-driver:v0.2.0
          command: [dra-example-kubeletplugin]
          securityContext: { privileged: true }
          env:
            - { name: NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: NUM_DEVICES, value: "9" }
          volumeMounts: [{ name: plugins-registry, mountPath: /var/lib/kubelet/plugins_registry }]
      volumes: [{ name: plugins-registry, hostPath: { path: /var/lib/kubelet/plugins_registry } }]
