name: Vault
checkedAgainst: documentation
en: Keeps secrets. No token expires.
de: Behält Geheimnisse. Kein Token läuft ab.
