resources:
  - https://github.com/kubernetes-sigs/gateway-api/releases/latest/download/standard-install.yaml
