#include k8smastery.com/shpod.yaml
