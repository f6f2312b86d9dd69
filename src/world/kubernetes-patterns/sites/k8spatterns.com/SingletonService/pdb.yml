apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: random-generator-pdb
spec:
  minAvailable: 4
  selector:
    matchLabels: { app: random-generator }
