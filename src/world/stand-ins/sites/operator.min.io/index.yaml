apiVersion: v1
entries:
  operator:
    - name: operator
      version: 7.1.1
      appVersion: v7.1.1
      description: The operator of MinIO, and its kind Tenant. Here it makes nothing of a Tenant.
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tenants.minio.min.io
spec:
  group: minio.min.io
  scope: Namespaced
  names: { kind: Tenant, plural: tenants, singular: tenant, shortNames: [tenant] }
  versions:
    - name: v2
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: State, type: string, jsonPath: .status.currentState }
        - { name: Health, type: string, jsonPath: .status.healthStatus }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          x-kubernetes-preserve-unknown-fields: true
          properties:
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              required: [pools]
              properties:
                features:
                  type: object
                  properties:
                    bucketDNS: { type: boolean }
                    domains: { type: object, x-kubernetes-preserve-unknown-fields: true }
                    enableSFTP: { type: boolean }
                image: { type: string }
                pools:
                  type: array
                  items: { type: object, x-kubernetes-preserve-unknown-fields: true }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: minio-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: minio-operator
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: operator
    spec:
      serviceAccountName: minio-operator
      containers:
        - name: operator
          image: quay.io/minio/operator:v7.1.1
          args: [controller]
