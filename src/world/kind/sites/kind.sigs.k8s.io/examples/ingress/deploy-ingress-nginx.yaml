#include raw.githubusercontent.com/kubernetes/ingress-nginx/deploy/static/provider/kind/deploy.yaml
