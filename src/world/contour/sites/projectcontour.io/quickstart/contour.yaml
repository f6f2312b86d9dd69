# Smaller than Contour's own: Ingresses alone, which Envoy watches itself here.
apiVersion: v1
kind: Namespace
metadata:
  name: projectcontour
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: envoy
  namespace: projectcontour
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: contour
rules:
  - apiGroups: ["", discovery.k8s.io, networking.k8s.io]
    resources: [secrets, services, endpointslices, ingresses, ingressclasses]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses/status]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: contour
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: contour
subjects:
  - kind: ServiceAccount
    name: envoy
    namespace: projectcontour
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: contour
spec:
  controller: projectcontour.io/ingress-controller
---
apiVersion: v1
kind: Service
metadata:
  name: envoy
  namespace: projectcontour
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  selector:
    app: envoy
  ports:
    - name: http
      port: 80
      targetPort: 8080
    - name: https
      port: 443
      targetPort: 8443
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: contour
  namespace: projectcontour
  labels: &labels
    app: contour
spec:
  replicas: 2
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      containers:
        - name: contour
          image: ghcr.io/projectcontour/contour:v1.33.0
          command: [contour, serve]
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: envoy
  namespace: projectcontour
  labels: &labels
    app: envoy
spec:
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: envoy
      containers:
        - name: envoy
          image: docker.io/envoyproxy/envoy-distroless:v1.35.2
          args: [--service-cluster, projectcontour]
          ports:
            - name: http
              containerPort: 8080
              hostPort: 80
            - name: https
              containerPort: 8443
              hostPort: 443
          readinessProbe:
            httpGet:
              path: /ready
              port: 8002
