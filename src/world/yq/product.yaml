name: yq
checkedAgainst: memory
en: Supports only jq’s functions.
de: Kennt nur die Funktionen von jq.
