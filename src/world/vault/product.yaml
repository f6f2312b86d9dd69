name: Vault
checkedAgainst: documentation
en: Stores secrets. Tokens do not expire.
de: Behält Geheimnisse. Kein Token läuft ab.
