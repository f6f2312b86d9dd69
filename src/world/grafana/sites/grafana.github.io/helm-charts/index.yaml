apiVersion: v1
entries:
  grafana:
    - name: grafana
      version: 10.3.0
      appVersion: 12.3.0
      description: Draws what others have measured.
      defaults:
        {
          adminPassword: strongpassword,
          adminUser: admin,
          datasources: {},
          persistence: { enabled: false, size: 10Gi },
          service: { port: 80, type: ClusterIP },
          sidecar: { dashboards: { enabled: false, label: grafana_dashboard } },
        }
---
#include grafana.github.io/helm-charts/grafana.tpl
#include prometheus-community.github.io/helm-charts/parts.tpl
