apiVersion: v1
entries:
  argo-cd:
    - name: argo-cd
      version: 9.1.6
      appVersion: v3.2.1
      description: Keeps a cluster as a Git repository says.
      defaults: { crds: { install: true } }
---
apiVersion: v1
kind: Namespace
metadata:
  name: argocd
---
# {{ if .Values.crds.install }}
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/crds/application-crd.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/crds/applicationset-crd.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/crds/appproject-crd.yaml
# {{ end }}
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/namespace-install.yaml
---
#include raw.githubusercontent.com/argoproj/argo-cd/manifests/cluster-rbac/cluster-rbac.yaml
