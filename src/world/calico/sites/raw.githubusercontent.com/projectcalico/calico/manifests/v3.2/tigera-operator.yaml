#include raw.githubusercontent.com/projectcalico/calico/manifests/operator-crds.yaml
---
#include raw.githubusercontent.com/projectcalico/calico/manifests/tigera-operator.yaml
