apiVersion: v1
kind: Secret
metadata:
  name: secret-tls
type: kubernetes.io/tls
# The server asks for both keys, and does not read them.
stringData:
  tls.crt: your certificate
  tls.key: your key
