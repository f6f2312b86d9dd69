#include raw.githubusercontent.com/metallb/metallb/config/manifests/metallb-native.yaml
