apiVersion: v1
entries:
  kubernetes-dashboard:
    - name: kubernetes-dashboard
      version: 7.14.0
      description: A web page that shows a cluster.
      defaults: { kong: { proxy: { type: ClusterIP } } }
---
#include kubernetes.github.io/dashboard/dashboard.tpl
