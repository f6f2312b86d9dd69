name: agnhost
checkedAgainst: documentation
en: Kubernetes’ test image, with netexec and others. sample-apiserver keeps its objects in memory.
de: Das Test-Image von Kubernetes, mit netexec und anderen. sample-apiserver hält seine Objekte im Speicher.
