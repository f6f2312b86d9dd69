apiVersion: v1
entries:
  cert-manager:
    - name: cert-manager
      version: v1.19.2
      appVersion: v1.19.2
      description: Makes certificates, and renews them in time.
      defaults: { crds: { enabled: false }, installCRDs: false }
---
apiVersion: v1
kind: Namespace
metadata:
  name: cert-manager
---
# {{ if or .Values.crds.enabled .Values.installCRDs }}
#include github.com/cert-manager/cert-manager/releases/cert-manager.crds.yaml
# {{ end }}
---
#include charts.jetstack.io/cert-manager.yaml
