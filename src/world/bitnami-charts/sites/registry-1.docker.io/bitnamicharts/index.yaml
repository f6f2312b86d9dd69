#include charts.bitnami.com/bitnami/index.yaml
