name: agnhost
checkedAgainst: documentation
en: The Kubernetes test image, with netexec and other subcommands. sample-apiserver stores its objects in memory.
de: Das Test-Image von Kubernetes, mit netexec und anderen. sample-apiserver hält seine Objekte im Speicher.
