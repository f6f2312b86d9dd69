apiVersion: v1
entries:
  nginx-gateway-fabric:
    - name: nginx-gateway-fabric
      version: 2.3.0
      appVersion: 2.3.0
      description: Serves Gateways with NGINX.
---
#include raw.githubusercontent.com/nginx/nginx-gateway-fabric/deploy/default/deploy.yaml
