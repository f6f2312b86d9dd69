apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: verticalpodautoscalercheckpoints.autoscaling.k8s.io
  annotations: { api-approved.kubernetes.io: "https://github.com/kubernetes/kubernetes/pull/63797" }
spec:
  group: autoscaling.k8s.io
  names:
    {
      kind: VerticalPodAutoscalerCheckpoint,
      plural: verticalpodautoscalercheckpoints,
      shortNames: [vpacheckpoint],
    }
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: verticalpodautoscalers.autoscaling.k8s.io
  annotations: { api-approved.kubernetes.io: "https://github.com/kubernetes/kubernetes/pull/63797" }
spec:
  group: autoscaling.k8s.io
  names: { kind: VerticalPodAutoscaler, plural: verticalpodautoscalers, shortNames: [vpa] }
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Mode, type: string, jsonPath: .spec.updatePolicy.updateMode }
        - {
            name: CPU,
            type: string,
            jsonPath: ".status.recommendation.containerRecommendations[0].target.cpu",
          }
        - {
            name: Mem,
            type: string,
            jsonPath: ".status.recommendation.containerRecommendations[0].target.memory",
          }
        - {
            name: Provided,
            type: string,
            jsonPath: ".status.conditions[?(@.type=='RecommendationProvided')].status",
          }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
            spec:
              type: object
              required: [targetRef]
              properties:
                targetRef:
                  description: The workload whose pods are looked after.
                  type: object
                  required: [kind, name]
                  properties: { apiVersion: { type: string }, kind: { type: string }, name: { type: string } }
                updatePolicy:
                  description: Whether and how pods are given what is recommended.
                  type: object
                  properties:
                    minReplicas: { type: integer }
                    updateMode: { type: string, enum: ["Off", Initial, Recreate, InPlaceOrRecreate, Auto] }
                resourcePolicy:
                  description: The least and the most that is recommended, for each container.
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
