apiVersion: v1
kind: Namespace
metadata:
  name: nginx-gateway
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ngf-nginx-gateway-fabric
  namespace: nginx-gateway
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ngf-nginx-gateway-fabric
rules:
  - apiGroups: [""]
    resources: [services, secrets, configmaps, serviceaccounts]
    verbs: [create, delete, get, list, patch, update, watch]
  - apiGroups: [""]
    resources: [namespaces, nodes, pods]
    verbs: [get, list, watch]
  - apiGroups: [apps]
    resources: [deployments, daemonsets]
    verbs: [create, delete, get, list, patch, update, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses, gateways, grpcroutes, httproutes, referencegrants]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [gatewayclasses/status, gateways/status, grpcroutes/status, httproutes/status]
    verbs: [patch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ngf-nginx-gateway-fabric
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: ngf-nginx-gateway-fabric
subjects:
  - kind: ServiceAccount
    name: ngf-nginx-gateway-fabric
    namespace: nginx-gateway
---
apiVersion: v1
kind: Service
metadata:
  name: ngf-nginx-gateway-fabric
  namespace: nginx-gateway
spec:
  selector:
    app.kubernetes.io/name: nginx-gateway-fabric
  ports:
    - name: agent-grpc
      port: 18000
      targetPort: 18000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ngf-nginx-gateway-fabric
  namespace: nginx-gateway
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: nginx-gateway-fabric
  template:
    metadata:
      labels:
        app.kubernetes.io/name: nginx-gateway-fabric
    spec:
      serviceAccountName: ngf-nginx-gateway-fabric
      containers:
        - name: nginx-gateway
          image: ghcr.io/nginx/nginx-gateway-fabric:2.3.0
          args: [controller, --gatewayclass=nginx]
          ports:
            - name: health
              containerPort: 8081
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            initialDelaySeconds: 3
            periodSeconds: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: nginx
spec:
  controllerName: gateway.nginx.org/nginx-gateway-controller
