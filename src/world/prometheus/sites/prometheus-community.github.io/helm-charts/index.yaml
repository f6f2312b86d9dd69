apiVersion: v1
entries:
  kube-prometheus-stack:
    - name: kube-prometheus-stack
      version: 79.11.0
      appVersion: v0.87.0
      description: Prometheus with its operator, Alertmanager, Grafana and what they measure with.
      defaults:
        {
          alertmanager:
            {
              enabled: true,
              service: { type: ClusterIP, nodePort: 30903 },
              alertmanagerSpec: { replicas: 1 },
            },
          grafana:
            {
              enabled: true,
              additionalDataSources: [],
              adminUser: admin,
              defaultDashboardsEnabled: true,
              sidecar:
                {
                  dashboards:
                    { enabled: true, label: grafana_dashboard, labelValue: "1", searchNamespace: ALL },
                },
              adminPassword: prom-operator,
              service: { type: ClusterIP },
            },
          prometheus:
            {
              enabled: true,
              service: { type: ClusterIP, nodePort: 30090 },
              prometheusSpec:
                {
                  replicas: 1,
                  additionalScrapeConfigs: [],
                  podMonitorSelectorNilUsesHelmValues: true,
                  ruleSelectorNilUsesHelmValues: true,
                  scrapeConfigSelectorNilUsesHelmValues: true,
                  serviceMonitorSelectorNilUsesHelmValues: true,
                },
            },
        }
  prometheus:
    - name: prometheus
      version: 27.49.0
      appVersion: v3.8.0
      description: Prometheus, Alertmanager and what they measure with.
      defaults:
        {
          alertmanager: { enabled: true },
          extraScrapeConfigs: "",
          serverFiles: { alerting_rules.yml: {}, recording_rules.yml: {} },
          server:
            {
              global: { evaluation_interval: 1m, scrape_interval: 1m, scrape_timeout: 10s },
              persistentVolume: { enabled: true, size: 8Gi },
              service: { servicePort: 80, type: ClusterIP },
            },
        }
  prometheus-adapter:
    - name: prometheus-adapter
      version: 5.2.0
      appVersion: v0.12.0
      description: Serves what pods count to autoscalers.
---
#include prometheus-community.github.io/helm-charts/adapter.tpl
#include prometheus-community.github.io/helm-charts/jobs.tpl
#include prometheus-community.github.io/helm-charts/charts.tpl
#include prometheus-community.github.io/helm-charts/parts.tpl
---
# crds of kube-prometheus-stack
---
#include prometheus-community.github.io/helm-charts/kinds.yaml
