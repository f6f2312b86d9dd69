apiVersion: v1
kind: Pod
metadata:
  name: tolerations
spec:
  tolerations:
    - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
  containers:
    - name: random-generator
      image: k8spatterns/random-generator:1.0
