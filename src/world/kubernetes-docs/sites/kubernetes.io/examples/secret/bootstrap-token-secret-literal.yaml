apiVersion: v1
kind: Secret
metadata:
  name: bootstrap-token-5emitj
  namespace: kube-system
type: bootstrap.kubernetes.io/token
stringData:
  token-id: 5emitj
  token-secret: kq4gihvszzgn1p0r
  auth-extra-groups: system:bootstrappers:kubeadm:default-node-token
  expiration: "2020-09-13T04:39:10Z"
  usage-bootstrap-authentication: "true"
  usage-bootstrap-signing: "true"
