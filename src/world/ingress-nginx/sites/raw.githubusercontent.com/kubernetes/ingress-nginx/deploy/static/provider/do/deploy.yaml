#include raw.githubusercontent.com/kubernetes/ingress-nginx/deploy/static/provider/cloud/deploy.yaml
