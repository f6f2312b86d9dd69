apiVersion: v1
kind: Pod
metadata:
  name: node-affinity
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - { key: numberCores, operator: Gt, values: ["3"] }
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 10
          preference:
            matchFields:
              - { key: metadata.name, operator: NotIn, values: [minikube] }
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
