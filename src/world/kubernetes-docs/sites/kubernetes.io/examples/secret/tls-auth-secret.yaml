apiVersion: v1
kind: Secret
metadata:
  name: secret-tls
type: kubernetes.io/tls
# The server asks for both keys. It only warns if they are no PEM.
stringData:
  tls.crt: your certificate
  tls.key: your key
