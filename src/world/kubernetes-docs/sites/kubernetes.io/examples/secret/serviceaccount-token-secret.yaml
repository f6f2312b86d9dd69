apiVersion: v1
kind: Secret
metadata:
  name: secret-sa-sample
  annotations: { kubernetes.io/service-account.name: sa-name }
type: kubernetes.io/service-account-token
data:
  extra: YmFyCg==
