apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: sealedsecrets.bitnami.com
spec:
  group: bitnami.com
  names: { kind: SealedSecret, plural: sealedsecrets }
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
      additionalPrinterColumns:
        - { name: Status, type: string, jsonPath: ".status.conditions[0].message" }
        - { name: Synced, type: string, jsonPath: ".status.conditions[0].status" }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
