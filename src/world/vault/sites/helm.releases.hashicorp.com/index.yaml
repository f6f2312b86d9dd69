apiVersion: v1
entries:
  vault:
    - name: vault
      version: 0.31.0
      appVersion: 1.21.1
      description: Keeps secrets, and gives them to those who may have them.
      defaults:
        {
          injector: { enabled: true },
          server:
            {
              dataStorage: { size: 10Gi },
              dev: { enabled: false, devRootToken: root },
              ha: { enabled: false, replicas: 3 },
              service: { type: ClusterIP },
            },
          ui: { enabled: false, serviceType: ClusterIP },
        }
---
#include helm.releases.hashicorp.com/vault.tpl
