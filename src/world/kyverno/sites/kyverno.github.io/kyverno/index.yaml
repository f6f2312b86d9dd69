apiVersion: v1
entries:
  kyverno:
    - name: kyverno
      version: 3.6.1
      appVersion: v1.16.1
      description: Checks, changes and makes objects as policies say.
---
#include github.com/kyverno/kyverno/releases/install.yaml
