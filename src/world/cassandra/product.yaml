name: Cassandra
checkedAgainst: memory
en: Does not store data. nodetool status lists the addresses from DNS with synthetic states and figures. Other
  nodetool commands have no effect.
de: Cassandra speichert keine Daten. nodetool status zeigt die Adressen aus dem DNS mit erfundenen Zuständen und
  Zahlen; seine anderen Befehle tun nichts.
