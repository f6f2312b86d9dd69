name: Kubernetes Patterns
checkedAgainst: documentation
en: Simulates the k8spatterns images.
de: Modelle der k8spatterns-Images.
