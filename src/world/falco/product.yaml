name: Falco
checkedAgainst: documentation
en: Includes five of Falco’s rules. Falco and sysdig detect the programs that containers start and the files that they
  open.
de: Falco hat fünf seiner Regeln und sieht, welche Programme Container starten und welche Dateien sie öffnen; sysdig
  sieht dasselbe.
