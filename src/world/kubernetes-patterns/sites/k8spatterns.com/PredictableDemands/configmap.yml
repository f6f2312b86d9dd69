apiVersion: v1
kind: ConfigMap
metadata:
  name: random-generator-config
data:
  pattern: Predictable Demands
