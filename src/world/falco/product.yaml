name: Falco
checkedAgainst: documentation
en: Falco has five of its rules, and sees which programs containers start and which files they open; sysdig sees the
  same.
de: Falco hat fünf seiner Regeln und sieht, welche Programme Container starten und welche Dateien sie öffnen; sysdig
  sieht dasselbe.
