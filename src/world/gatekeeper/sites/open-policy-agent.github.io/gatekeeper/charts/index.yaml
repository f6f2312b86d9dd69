apiVersion: v1
entries:
  gatekeeper:
    - name: gatekeeper
      version: 3.21.0
      appVersion: v3.21.0
      description: Refuses what policies forbid.
---
#include raw.githubusercontent.com/open-policy-agent/gatekeeper/deploy/gatekeeper.yaml
