#include raw.githubusercontent.com/argoproj/argo-cd/manifests/crds/application-crd.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/crds/applicationset-crd.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/crds/appproject-crd.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/namespace-install.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/cluster-rbac/cluster-rbac.yaml
