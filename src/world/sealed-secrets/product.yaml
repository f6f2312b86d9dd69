name: Sealed Secrets, kubeseal
checkedAgainst: memory
en: Seals Secrets without real encryption.
de: Versiegelt ohne echte Verschlüsselung.
