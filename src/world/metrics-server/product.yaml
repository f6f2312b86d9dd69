name: metrics-server
checkedAgainst: documentation
en: It is installed from the start.
de: Er ist von Anfang an installiert.
