name: cfssl, cfssljson
checkedAgainst: memory
en: They make and sign certificates.
de: Sie erzeugen und signieren Zertifikate.
