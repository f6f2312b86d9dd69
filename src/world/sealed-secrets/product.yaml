name: Sealed Secrets, kubeseal
checkedAgainst: memory
en: Seals without real encryption.
de: Versiegelt ohne echte Verschlüsselung.
