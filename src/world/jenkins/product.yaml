name: Jenkins
checkedAgainst: memory
en: Its first password, pages and plugins.
de: Sein erstes Passwort, Seiten und Plugins.
