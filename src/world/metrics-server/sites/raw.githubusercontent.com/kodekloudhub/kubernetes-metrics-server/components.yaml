#include github.com/kubernetes-sigs/metrics-server/releases/components.yaml
