name: Docker Registry
checkedAgainst: memory
en: Keeps and lists pushed manifests.
de: Behält und listet gepushte Manifeste.
