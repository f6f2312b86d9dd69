name: Kubernetes in Action
needs: [envoy, mongodb]
checkedAgainst: documentation
en: Simulates the book’s luksa/kubia and kiada images.
de: luksa/kubia und kiada aus dem Buch.
