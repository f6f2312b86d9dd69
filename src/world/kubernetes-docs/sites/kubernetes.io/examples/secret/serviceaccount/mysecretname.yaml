apiVersion: v1
kind: Secret
type: kubernetes.io/service-account-token
metadata:
  name: mysecretname
  annotations: { kubernetes.io/service-account.name: myserviceaccount }
