name: Kompose
needs: [docker]
checkedAgainst: memory
en: Converts Compose files. It does not generate Ingresses or OpenShift resources.
de: Wandelt Compose-Dateien um. Es schreibt keine Ingresses und nichts für OpenShift.
