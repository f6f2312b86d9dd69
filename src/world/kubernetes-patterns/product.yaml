name: Kubernetes Patterns
checkedAgainst: documentation
en: Models of the k8spatterns images.
de: Modelle der k8spatterns-Images.
