name: Kompose
needs: [docker]
checkedAgainst: memory
en: Converts Compose files. It writes no Ingresses and nothing for OpenShift.
de: Wandelt Compose-Dateien um. Es schreibt keine Ingresses und nichts für OpenShift.
