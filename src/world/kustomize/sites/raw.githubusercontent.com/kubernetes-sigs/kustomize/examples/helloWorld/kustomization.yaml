apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
metadata:
  name: arbitrary

# All objects get this label, and so do their selectors.
commonLabels:
  app: hello

resources:
  - deployment.yaml
  - service.yaml
  - configMap.yaml
