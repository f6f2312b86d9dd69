# minikube's dashboard has no login, and may do everything.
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kubernetes-dashboard
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }
subjects:
  - { kind: ServiceAccount, name: kubernetes-dashboard, namespace: kubernetes-dashboard }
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
    - { port: 80, targetPort: 9090 }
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
          args: [--namespace=kubernetes-dashboard, --enable-skip-login, --disable-settings-authorizer]
          ports:
            - containerPort: 9090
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
    - { port: 8000, targetPort: 8000 }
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
