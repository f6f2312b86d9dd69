apiVersion: v1
entries:
  vweb:
    - name: vweb
      version: 2.0.0
      appVersion: 2.0.0
      description: A page that says its version.
      defaults: { replicaCount: 2, servicePort: 8090, serviceType: LoadBalancer }
    - name: vweb
      version: 1.0.0
      appVersion: 1.0.0
      description: A page that says its version.
      defaults: { replicaCount: 2, servicePort: 8090 }
---
#include kiamol.net/vweb.tpl
