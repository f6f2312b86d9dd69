#include github.com/flannel-io/flannel/releases/kube-flannel.yml
