name: Flannel
checkedAgainst: memory
en: Only installs its files. The existing network does not change.
de: Fügt dem Netz nur seine Dateien hinzu.
