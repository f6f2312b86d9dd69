name: Cassandra
checkedAgainst: memory
en: Cassandra keeps no data. nodetool status lists the addresses in DNS with made-up states and figures; its other
  commands do nothing.
de: Cassandra speichert keine Daten. nodetool status zeigt die Adressen aus dem DNS mit erfundenen Zuständen und
  Zahlen; seine anderen Befehle tun nichts.
