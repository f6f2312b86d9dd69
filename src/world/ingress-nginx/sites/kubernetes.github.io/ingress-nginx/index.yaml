apiVersion: v1
entries:
  ingress-nginx:
    - name: ingress-nginx
      version: 4.14.1
      appVersion: 1.14.1
      description: Brings what Ingresses ask for to life, with NGINX.
      defaults:
        controller:
          kind: Deployment
          replicaCount: 1
          config: {}
          hostNetwork: false
          hostPort: { enabled: false }
          ingressClass: nginx
          ingressClassResource: { name: nginx, default: false, controllerValue: k8s.io/ingress-nginx }
          nodeSelector: { kubernetes.io/os: linux }
          publishService: { enabled: true }
          resources: { requests: { cpu: 100m, memory: 90Mi } }
          service:
            {
              type: LoadBalancer,
              annotations: {},
              externalTrafficPolicy: "",
              nodePorts: { http: "", https: "" },
            }
          tolerations: []
          watchIngressWithoutClass: false
---
#include raw.githubusercontent.com/kubernetes/ingress-nginx/deploy/static/rights.yaml
---
#include kubernetes.github.io/ingress-nginx/controller.tpl
