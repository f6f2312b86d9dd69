name: Kubernetes Dashboard
checkedAgainst: memory
en: Lists, creates, scales and deletes objects with the signed-in user’s permissions. Graphs and the shell are not
  simulated.
de: Listet, erstellt, skaliert und löscht mit den Rechten der Anmeldung. Es hat keine Kurven und keine Shell.
