name: yq
checkedAgainst: memory
en: Knows only the functions of jq.
de: Kennt nur die Funktionen von jq.
