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
  name: gateways.networking.istio.io
spec:
  group: networking.istio.io
  names:
    kind: Gateway
    listKind: GatewayList
    plural: gateways
    singular: gateway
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
  name: authorizationpolicies.security.istio.io
spec:
  group: security.istio.io
  names:
    kind: AuthorizationPolicy
    listKind: AuthorizationPolicyList
    plural: authorizationpolicies
    singular: authorizationpolicy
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
  name: peerauthentications.security.istio.io
spec:
  group: security.istio.io
  names:
    kind: PeerAuthentication
    listKind: PeerAuthenticationList
    plural: peerauthentications
    singular: peerauthentication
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
  name: requestauthentications.security.istio.io
spec:
  group: security.istio.io
  names:
    kind: RequestAuthentication
    listKind: RequestAuthenticationList
    plural: requestauthentications
    singular: requestauthentication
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
            - containerPort: 15017
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: istio-sidecar-injector
webhooks:
  - name: istio-sidecar-injector.k8s.io
    failurePolicy: Ignore
    sideEffects: None
    admissionReviewVersions: [v1]
    namespaceSelector:
      matchLabels:
        istio-injection: enabled
    clientConfig:
      service:
        name: istiod
        namespace: istio-system
        path: /inject
        port: 443
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
