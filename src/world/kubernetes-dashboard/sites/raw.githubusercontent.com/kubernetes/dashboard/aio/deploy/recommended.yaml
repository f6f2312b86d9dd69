apiVersion: v1
kind: Namespace
metadata:
  name: kubernetes-dashboard
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
---
apiVersion: v1
kind: Service
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
spec:
  selector: { k8s-app: kubernetes-dashboard }
  ports:
    - port: 443
      targetPort: 8443
---
apiVersion: v1
kind: Secret
metadata:
  name: kubernetes-dashboard-certs
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
---
apiVersion: v1
kind: Secret
metadata:
  name: kubernetes-dashboard-csrf
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
data:
  csrf: ""
---
apiVersion: v1
kind: Secret
metadata:
  name: kubernetes-dashboard-key-holder
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kubernetes-dashboard-settings
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [kubernetes-dashboard-key-holder, kubernetes-dashboard-certs, kubernetes-dashboard-csrf]
    verbs: [get, update, delete]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [kubernetes-dashboard-settings]
    verbs: [get, update]
  - apiGroups: [""]
    resources: [services/proxy]
    resourceNames: [dashboard-metrics-scraper, "http:dashboard-metrics-scraper"]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
rules:
  - apiGroups: [metrics.k8s.io]
    resources: [pods, nodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: kubernetes-dashboard }
subjects:
  - { kind: ServiceAccount, name: kubernetes-dashboard, namespace: kubernetes-dashboard }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubernetes-dashboard
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubernetes-dashboard }
subjects:
  - { kind: ServiceAccount, name: kubernetes-dashboard, namespace: kubernetes-dashboard }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kubernetes-dashboard
  namespace: kubernetes-dashboard
  labels: { k8s-app: kubernetes-dashboard }
spec:
  selector:
    matchLabels: { k8s-app: kubernetes-dashboard }
  template:
    metadata:
      labels: { k8s-app: kubernetes-dashboard }
    spec:
      serviceAccountName: kubernetes-dashboard
      containers:
        - name: kubernetes-dashboard
          image: kubernetesui/dashboard:v2.7.0
          args: [--auto-generate-certificates, --namespace=kubernetes-dashboard]
          ports:
            - containerPort: 8443
          volumeMounts:
            - { name: kubernetes-dashboard-certs, mountPath: /certs }
            - { name: tmp-volume, mountPath: /tmp }
          livenessProbe:
            httpGet: { scheme: HTTPS, path: /, port: 8443 }
            initialDelaySeconds: 30
            timeoutSeconds: 30
      volumes:
        - name: kubernetes-dashboard-certs
          secret: { secretName: kubernetes-dashboard-certs }
        - name: tmp-volume
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: dashboard-metrics-scraper
  namespace: kubernetes-dashboard
  labels: { k8s-app: dashboard-metrics-scraper }
spec:
  selector: { k8s-app: dashboard-metrics-scraper }
  ports:
    - port: 8000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dashboard-metrics-scraper
  namespace: kubernetes-dashboard
  labels: { k8s-app: dashboard-metrics-scraper }
spec:
  selector:
    matchLabels: { k8s-app: dashboard-metrics-scraper }
  template:
    metadata:
      labels: { k8s-app: dashboard-metrics-scraper }
    spec:
      serviceAccountName: kubernetes-dashboard
      containers:
        - name: dashboard-metrics-scraper
          image: kubernetesui/metrics-scraper:v1.0.8
          ports:
            - containerPort: 8000
          livenessProbe:
            httpGet: { path: /, port: 8000 }
            initialDelaySeconds: 30
