name: cfssl, cfssljson
checkedAgainst: memory
en: These tools generate and sign certificates.
de: Sie erzeugen und signieren Zertifikate.
