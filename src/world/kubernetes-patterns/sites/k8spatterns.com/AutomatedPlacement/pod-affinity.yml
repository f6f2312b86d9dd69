apiVersion: v1
kind: Pod
metadata:
  name: pod-affinity
spec:
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels: { confidential: high }
          topologyKey: security-zone
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            labelSelector:
              matchLabels: { confidential: none }
            topologyKey: kubernetes.io/hostname
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
---
apiVersion: v1
kind: Pod
metadata:
  name: confidential-high
  labels: { confidential: high }
spec:
  containers:
    - { name: nginx, image: nginx }
