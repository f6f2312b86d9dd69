apiVersion: v1
kind: Namespace
metadata:
  name: istio-system
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: destinationrules.networking.istio.io
spec:
  group: networking.istio.io
  names:
    kind: DestinationRule
    listKind: DestinationRuleList
    plural: destinationrules
    singular: destinationrule
    shortNames: [dr]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: &columns
        - { name: Host, type: string, jsonPath: .spec.host }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any, additionalPrinterColumns: *columns }
    - { name: v1alpha3, served: true, storage: false, schema: *any, additionalPrinterColumns: *columns }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.networking.istio.io
spec:
  group: networking.istio.io
  names:
    kind: Gateway
    listKind: GatewayList
    plural: gateways
    singular: gateway
    shortNames: [gw]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any }
    - { name: v1alpha3, served: true, storage: false, schema: *any }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: serviceentries.networking.istio.io
spec:
  group: networking.istio.io
  names:
    kind: ServiceEntry
    listKind: ServiceEntryList
    plural: serviceentries
    singular: serviceentry
    shortNames: [se]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any }
    - { name: v1alpha3, served: true, storage: false, schema: *any }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sidecars.networking.istio.io
spec:
  group: networking.istio.io
  names:
    kind: Sidecar
    listKind: SidecarList
    plural: sidecars
    singular: sidecar
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any }
    - { name: v1alpha3, served: true, storage: false, schema: *any }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: virtualservices.networking.istio.io
spec:
  group: networking.istio.io
  names:
    kind: VirtualService
    listKind: VirtualServiceList
    plural: virtualservices
    singular: virtualservice
    shortNames: [vs]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: &columns
        - { name: Gateways, type: string, jsonPath: .spec.gateways }
        - { name: Hosts, type: string, jsonPath: .spec.hosts }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any, additionalPrinterColumns: *columns }
    - { name: v1alpha3, served: true, storage: false, schema: *any, additionalPrinterColumns: *columns }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: authorizationpolicies.security.istio.io
spec:
  group: security.istio.io
  names:
    kind: AuthorizationPolicy
    listKind: AuthorizationPolicyList
    plural: authorizationpolicies
    singular: authorizationpolicy
    shortNames: [ap]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: &columns
        - { name: Action, type: string, jsonPath: .spec.action }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any, additionalPrinterColumns: *columns }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: peerauthentications.security.istio.io
spec:
  group: security.istio.io
  names:
    kind: PeerAuthentication
    listKind: PeerAuthenticationList
    plural: peerauthentications
    singular: peerauthentication
    shortNames: [pa]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      additionalPrinterColumns: &columns
        - { name: Mode, type: string, jsonPath: .spec.mtls.mode }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any, additionalPrinterColumns: *columns }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: requestauthentications.security.istio.io
spec:
  group: security.istio.io
  names:
    kind: RequestAuthentication
    listKind: RequestAuthenticationList
    plural: requestauthentications
    singular: requestauthentication
    shortNames: [ra]
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1beta1, served: true, storage: false, schema: *any }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: telemetries.telemetry.istio.io
spec:
  group: telemetry.istio.io
  names:
    kind: Telemetry
    listKind: TelemetryList
    plural: telemetries
    singular: telemetry
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: &any
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
    - { name: v1alpha1, served: true, storage: false, schema: *any }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: istiod
  namespace: istio-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: istiod-clusterrole-istio-system
rules:
  - apiGroups: ["", discovery.k8s.io, apiextensions.k8s.io]
    resources: [pods, namespaces, secrets, configmaps, endpointslices, customresourcedefinitions]
    verbs: [get, list, watch]
  - apiGroups: [networking.istio.io, security.istio.io]
    resources: ["*"]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: ["*"]
    verbs: [get, list, watch, create, update, patch]
  - apiGroups: ["", apps]
    resources: [services, serviceaccounts, deployments]
    verbs: [get, list, watch, create, update, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: istiod-clusterrole-istio-system
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: istiod-clusterrole-istio-system }
subjects:
  - { kind: ServiceAccount, name: istiod, namespace: istio-system }
---
apiVersion: v1
kind: Service
metadata:
  name: istiod
  namespace: istio-system
  labels:
    app: istiod
spec:
  type: ClusterIP
  selector:
    app: istiod
  ports:
    - name: grpc-xds
      port: 15010
    - name: https-dns
      port: 15012
    - name: https-webhook
      port: 443
      targetPort: 15017
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: istiod
  namespace: istio-system
  labels:
    app: istiod
spec:
  selector:
    matchLabels:
      app: istiod
  template:
    metadata:
      labels:
        app: istiod
    spec:
      serviceAccountName: istiod
      containers:
        - name: discovery
          image: docker.io/istio/pilot:1.28.1
          args: [discovery]
          ports:
            - containerPort: 15012
            - containerPort: 15017
          readinessProbe:
            httpGet: { path: /ready, port: 8080 }
            periodSeconds: 3
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: istio-sidecar-injector
webhooks:
  - name: istio-sidecar-injector.k8s.io
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    namespaceSelector:
      matchLabels:
        istio-injection: enabled
    clientConfig: &injector
      service:
        name: istiod
        namespace: istio-system
        path: /inject
        port: 443
    rules: &pods
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
  - name: object.sidecar-injector.istio.io
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    namespaceSelector:
      matchExpressions:
        - { key: istio-injection, operator: DoesNotExist }
    objectSelector:
      matchLabels:
        sidecar.istio.io/inject: "true"
    clientConfig: *injector
    rules: *pods
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: istio-validator-istio-system
webhooks:
  - name: validation.istio.io
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig:
      service: { name: istiod, namespace: istio-system, path: /validate, port: 443 }
    rules:
      - operations: [CREATE, UPDATE]
        apiGroups: [networking.istio.io, security.istio.io, telemetry.istio.io]
        apiVersions: ["*"]
        resources: ["*"]
