apiVersion: v1
entries:
  metrics-server:
    - name: metrics-server
      version: 3.13.0
      appVersion: 0.8.0
      description: Asks all nodes what their pods use, for kubectl top and for autoscalers.
      defaults: { args: [], replicas: 1 }
---
#include kubernetes-sigs.github.io/metrics-server/chart.tpl
