name: Jenkins
checkedAgainst: memory
en: Simulates the initial admin password, web pages and plugin installation.
de: Sein erstes Passwort, Seiten und Plugins.
