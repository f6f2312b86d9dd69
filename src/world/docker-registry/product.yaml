name: Docker Registry
checkedAgainst: memory
en: Stores and lists pushed image manifests.
de: Behält und listet gepushte Manifeste.
