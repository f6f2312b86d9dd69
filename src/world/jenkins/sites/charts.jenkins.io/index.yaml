apiVersion: v1
entries:
  jenkins:
    - name: jenkins
      version: 5.8.114
      appVersion: 2.528.3
      description: Builds and tests software whenever it changes.
      defaults:
        {
          controller:
            {
              admin: { username: admin, password: strongpassword },
              servicePort: 8080,
              serviceType: ClusterIP,
            },
        }
---
#include charts.jenkins.io/jenkins.tpl
#include prometheus-community.github.io/helm-charts/parts.tpl
