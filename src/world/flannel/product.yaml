name: Flannel
checkedAgainst: memory
en: Adds only its files to the network.
de: Fügt dem Netz nur seine Dateien hinzu.
