apiVersion: v1
kind: ServiceAccount
metadata: { name: my-scheduler, namespace: kube-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: my-scheduler-as-kube-scheduler
subjects:
  - { kind: ServiceAccount, name: my-scheduler, namespace: kube-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:kube-scheduler }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: my-scheduler-as-volume-scheduler
subjects:
  - { kind: ServiceAccount, name: my-scheduler, namespace: kube-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: system:volume-scheduler }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: my-scheduler-extension-apiserver-authentication-reader
  namespace: kube-system
subjects:
  - { kind: ServiceAccount, name: my-scheduler, namespace: kube-system }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: extension-apiserver-authentication-reader }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: my-scheduler-config, namespace: kube-system }
data:
  my-scheduler-config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    profiles:
      - schedulerName: my-scheduler
    leaderElection:
      leaderElect: false
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: my-scheduler
  namespace: kube-system
  labels: { component: scheduler, tier: control-plane }
spec:
  replicas: 1
  selector:
    matchLabels: { component: scheduler, tier: control-plane }
  template:
    metadata:
      labels: { component: scheduler, tier: control-plane, version: second }
    spec:
      serviceAccountName: my-scheduler
      containers:
        - name: kube-second-scheduler
          # In place of the one that you would build and push.
          image: registry.k8s.io/kube-scheduler:v1.36.3
          command:
            - /usr/local/bin/kube-scheduler
            - --config=/etc/kubernetes/my-scheduler/my-scheduler-config.yaml
          livenessProbe:
            httpGet: { path: /healthz, port: 10259, scheme: HTTPS }
            initialDelaySeconds: 15
          readinessProbe:
            httpGet: { path: /healthz, port: 10259, scheme: HTTPS }
          resources:
            requests: { cpu: "0.1" }
          securityContext: { privileged: false }
          volumeMounts:
            - { name: config-volume, mountPath: /etc/kubernetes/my-scheduler }
      volumes:
        - { name: config-volume, configMap: { name: my-scheduler-config } }
