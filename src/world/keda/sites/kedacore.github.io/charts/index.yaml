apiVersion: v1
entries:
  keda:
    - name: keda
      version: 2.18.2
      appVersion: 2.18.2
      description: Scales by what happens, not only by what is used.
---
#include kedacore.github.io/charts/keda.tpl
---
# crds of keda
---
#include kedacore.github.io/charts/kinds.yaml
