apiVersion: v1
entries:
  traefik:
    - name: traefik
      version: 37.4.0
      appVersion: v3.6.2
      description: Traefik, which obeys Ingresses and IngressRoutes.
      defaults:
        service: { type: LoadBalancer }
        ingressClass: { isDefaultClass: true }
        ports: { web: { exposedPort: 80 }, websecure: { exposedPort: 443 } }
        providers:
          kubernetesCRD: { allowExternalNameServices: false }
          kubernetesIngress: { allowExternalNameServices: false, strictPrefixMatching: false }
        additionalArguments: []
---
# {{ range list "IngressRoute" "IngressRouteTCP" "IngressRouteUDP" "Middleware" "MiddlewareTCP" "ServersTransport" "ServersTransportTCP" "TLSOption" "TLSStore" "TraefikService" }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: "{{ lower . }}s.traefik.io"
spec:
  group: traefik.io
  names:
    kind: "{{ . }}"
    listKind: "{{ . }}List"
    plural: "{{ lower . }}s"
    singular: "{{ lower . }}"
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          required: [metadata, spec]
          properties:
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
---
# {{ end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: traefik
  labels:
    app.kubernetes.io/name: traefik
    app.kubernetes.io/instance: "{{ .Release.Name }}-{{ .Release.Namespace }}"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: "traefik-{{ .Release.Namespace }}"
rules:
  - apiGroups: [""]
    resources: [configmaps, nodes, services]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingressclasses, ingresses]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [ingresses/status]
    verbs: [update]
  - apiGroups: [traefik.io]
    resources: ["*"]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: "traefik-{{ .Release.Namespace }}"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: "traefik-{{ .Release.Namespace }}"
subjects:
  - kind: ServiceAccount
    name: traefik
    namespace: "{{ .Release.Namespace }}"
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: traefik
  annotations:
    ingressclass.kubernetes.io/is-default-class: "{{ .Values.ingressClass.isDefaultClass }}"
spec:
  controller: traefik.io/ingress-controller
---
apiVersion: v1
kind: Service
metadata:
  name: traefik
  labels:
    app.kubernetes.io/name: traefik
    app.kubernetes.io/instance: "{{ .Release.Name }}-{{ .Release.Namespace }}"
spec:
  type: "{{ .Values.service.type }}"
  selector:
    app.kubernetes.io/name: traefik
    app.kubernetes.io/instance: "{{ .Release.Name }}-{{ .Release.Namespace }}"
  ports:
    # {{ range $name := list "web" "websecure" }}{{ $port := index $.Values.ports $name }}
    - name: "{{ $name }}"
      targetPort: "{{ $name }}"
      # {{ printf "\n      port: %v\n      nodePort: %v" $port.exposedPort ($port.nodePort | default 0) }}
    # {{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: traefik
  labels:
    app.kubernetes.io/name: traefik
    app.kubernetes.io/instance: "{{ .Release.Name }}-{{ .Release.Namespace }}"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: traefik
      app.kubernetes.io/instance: "{{ .Release.Name }}-{{ .Release.Namespace }}"
  template:
    metadata:
      labels:
        app.kubernetes.io/name: traefik
        app.kubernetes.io/instance: "{{ .Release.Name }}-{{ .Release.Namespace }}"
    spec:
      serviceAccountName: traefik
      containers:
        - name: traefik
          image: docker.io/traefik:v3.6.2
          args:
            - --entryPoints.metrics.address=:9100/tcp
            - --entryPoints.traefik.address=:8080/tcp
            - --entryPoints.web.address=:8000/tcp
            - --entryPoints.websecure.address=:8443/tcp
            - --ping=true
            - --providers.kubernetescrd
            # {{ if .Values.providers.kubernetesCRD.allowExternalNameServices }}
            - --providers.kubernetescrd.allowExternalNameServices=true
            # {{ end }}
            - --providers.kubernetesingress
            # {{ if .Values.providers.kubernetesIngress.allowExternalNameServices }}
            - --providers.kubernetesingress.allowExternalNameServices=true
            # {{ end }}{{ if .Values.providers.kubernetesIngress.strictPrefixMatching }}
            - --providers.kubernetesingress.strictPrefixMatching=true
            # {{ end }}{{ range .Values.additionalArguments }}{{ printf "\n            - %s" (quote .) }}
            # {{ end }}
          ports:
            - { name: metrics, containerPort: 9100 }
            - { name: traefik, containerPort: 8080 }
            - { name: web, containerPort: 8000 }
            - { name: websecure, containerPort: 8443 }
          readinessProbe:
            httpGet: { path: /ping, port: 8080 }
