apiVersion: v1
entries:
  sealed-secrets:
    - name: sealed-secrets
      version: 2.17.9
      appVersion: 0.33.1
      description: Makes Secrets of what was sealed for this cluster.
---
#include bitnami-labs.github.io/sealed-secrets/chart.tpl
---
# crds of sealed-secrets
---
#include bitnami-labs.github.io/sealed-secrets/kinds.yaml
