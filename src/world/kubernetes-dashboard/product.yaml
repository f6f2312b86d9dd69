name: Kubernetes Dashboard
checkedAgainst: memory
en: Lists, creates, scales and deletes as whoever has signed in. It has no graphs and no shell.
de: Listet, erstellt, skaliert und löscht mit den Rechten der Anmeldung. Es hat keine Kurven und keine Shell.
