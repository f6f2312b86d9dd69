apiVersion: v1
entries:
  falco:
    - name: falco
      version: 7.0.2
      appVersion: 0.42.1
      description: Says which programs in containers do what they should not.
      defaults: { customRules: {}, tty: false }
---
#include falcosecurity.github.io/charts/falco.tpl
