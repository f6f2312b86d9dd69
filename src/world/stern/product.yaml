name: stern
checkedAgainst: memory
en: Follows the logs of several pods.
de: Folgt den Logs mehrerer Pods.
