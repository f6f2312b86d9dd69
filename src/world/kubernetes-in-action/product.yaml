name: Kubernetes in Action
needs: [envoy, mongodb]
checkedAgainst: documentation
en: The book’s luksa/kubia and kiada.
de: luksa/kubia und kiada aus dem Buch.
