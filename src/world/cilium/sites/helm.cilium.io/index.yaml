apiVersion: v1
entries:
  cilium:
    - name: cilium
      version: 1.18.5
      appVersion: 1.18.5
      description: A network plugin with policies of its own.
---
#include helm.cilium.io/cilium.tpl
