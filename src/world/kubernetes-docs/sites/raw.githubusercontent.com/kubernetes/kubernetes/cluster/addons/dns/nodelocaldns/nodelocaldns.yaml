apiVersion: v1
kind: ServiceAccount
metadata:
  name: node-local-dns
  namespace: kube-system
---
apiVersion: v1
kind: Service
metadata:
  name: kube-dns-upstream
  namespace: kube-system
  labels: { k8s-app: kube-dns }
spec:
  selector: { k8s-app: kube-dns }
  ports:
    - { name: dns, port: 53, protocol: UDP, targetPort: 53 }
    - { name: dns-tcp, port: 53, protocol: TCP, targetPort: 53 }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: node-local-dns
  namespace: kube-system
data:
  Corefile: |
    __PILLAR__DNS__DOMAIN__:53 {
      errors
      cache 30
      reload
      loop
      bind __PILLAR__LOCAL__DNS__ __PILLAR__DNS__SERVER__
      forward . __PILLAR__CLUSTER__DNS__
      prometheus :9253
      health __PILLAR__LOCAL__DNS__:8080
    }
    in-addr.arpa:53 {
      errors
      cache 30
      reload
      loop
      bind __PILLAR__LOCAL__DNS__ __PILLAR__DNS__SERVER__
      forward . __PILLAR__CLUSTER__DNS__
      prometheus :9253
    }
    ip6.arpa:53 {
      errors
      cache 30
      reload
      loop
      bind __PILLAR__LOCAL__DNS__ __PILLAR__DNS__SERVER__
      forward . __PILLAR__CLUSTER__DNS__
      prometheus :9253
    }
    .:53 {
      errors
      cache 30
      reload
      loop
      bind __PILLAR__LOCAL__DNS__ __PILLAR__DNS__SERVER__
      forward . __PILLAR__UPSTREAM__SERVERS__
      prometheus :9253
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-local-dns
  namespace: kube-system
  labels: { k8s-app: node-local-dns }
spec:
  updateStrategy:
    rollingUpdate: { maxUnavailable: 10% }
  selector:
    matchLabels: { k8s-app: node-local-dns }
  template:
    metadata:
      labels: { k8s-app: node-local-dns }
    spec:
      priorityClassName: system-node-critical
      serviceAccountName: node-local-dns
      hostNetwork: true
      dnsPolicy: Default
      tolerations:
        - { key: CriticalAddonsOnly, operator: Exists }
        - { effect: NoExecute, operator: Exists }
        - { effect: NoSchedule, operator: Exists }
      containers:
        - name: node-cache
          image: registry.k8s.io/dns/k8s-dns-node-cache:1.26.7
          args:
            [
              -localip,
              "__PILLAR__LOCAL__DNS__,__PILLAR__DNS__SERVER__",
              -conf,
              /etc/Corefile,
              -upstreamsvc,
              kube-dns-upstream,
            ]
          resources:
            requests: { cpu: 25m, memory: 5Mi }
          ports:
            - { name: metrics, containerPort: 9253 }
          volumeMounts:
            - { name: config-volume, mountPath: /etc/coredns }
      volumes:
        - name: config-volume
          configMap:
            name: node-local-dns
            items: [{ key: Corefile, path: Corefile.base }]
