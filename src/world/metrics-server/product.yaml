name: metrics-server
checkedAgainst: documentation
en: Installed by default.
de: Er ist von Anfang an installiert.
