apiVersion: v1
entries:
  gateway-helm:
    - name: gateway-helm
      version: v1.6.0
      appVersion: v1.6.0
      description: Serves Gateways with Envoy.
---
#include docker.io/envoyproxy/gateway.yaml
---
# crds of gateway-helm
---
#include github.com/kubernetes-sigs/gateway-api/releases/standard-install.yaml
