{{- range $name := list "cilium" "cilium-operator" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
rules:
  - { apiGroups: [""], resources: [namespaces, nodes, pods], verbs: [get, list, watch] }
  - { apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, list, watch] }
  - { apiGroups: [cilium.io], resources: ["*"], verbs: [get, list, watch] }
  {{- if ne $name "cilium" }}
  - { apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [create] }
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }} }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ $.Release.Namespace }} }]
---
{{- end }}
{{- range $name, $container := dict "cilium" "cilium-agent" "cilium-envoy" "cilium-envoy" }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ $name }}
  labels: { k8s-app: {{ $name }} }
spec:
  selector:
    matchLabels: { k8s-app: {{ $name }} }
  template:
    metadata:
      labels: { k8s-app: {{ $name }} }
    spec:
      serviceAccountName: cilium
      hostNetwork: true
      priorityClassName: system-node-critical
      tolerations: [{ operator: Exists }]
      {{- if eq $name "cilium" }}
      volumes: [{ name: cni-net-dir, hostPath: { path: /etc/cni/net.d } }]
      initContainers:
        - name: install-cni-binaries
          image: quay.io/cilium/cilium:v{{ trimPrefix "v" $.Chart.Version }}
          command: [sh, -c, 'echo "$CNI_NETWORK_CONFIG" > /host/etc/cni/net.d/05-cilium.conflist']
          env:
            - name: CNI_NETWORK_CONFIG
              value: '{ "name": "cilium", "cniVersion": "0.3.1", "plugins": [{ "type": "cilium-cni" }] }'
          volumeMounts: [{ name: cni-net-dir, mountPath: /host/etc/cni/net.d }]
      {{- end }}
      containers:
        - name: {{ $container }}
          image: quay.io/cilium/{{ $name }}:v{{ trimPrefix "v" $.Chart.Version }}
---
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cilium-operator
spec:
  selector:
    matchLabels: { name: cilium-operator }
  template:
    metadata:
      labels: { name: cilium-operator }
    spec:
      serviceAccountName: cilium-operator
      hostNetwork: true
      containers:
        - name: cilium-operator
          image: quay.io/cilium/operator-generic:v{{ trimPrefix "v" .Chart.Version }}
