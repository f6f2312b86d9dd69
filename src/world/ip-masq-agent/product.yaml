name: ip-masq-agent
checkedAgainst: memory
en: ip-masq-agent hides addresses only between machines of the cluster.
de: ip-masq-agent verbirgt Adressen nur zwischen Maschinen des Clusters.
