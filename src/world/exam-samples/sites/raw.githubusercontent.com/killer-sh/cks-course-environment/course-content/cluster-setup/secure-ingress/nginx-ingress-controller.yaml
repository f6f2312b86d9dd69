#include raw.githubusercontent.com/kubernetes/ingress-nginx/deploy/static/provider/baremetal/deploy.yaml
