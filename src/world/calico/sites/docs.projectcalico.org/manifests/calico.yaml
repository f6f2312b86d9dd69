#include raw.githubusercontent.com/projectcalico/calico/manifests/calico.yaml
