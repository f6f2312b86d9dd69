name: ip-masq-agent
checkedAgainst: memory
en: Masquerading applies only to traffic between the cluster’s machines.
de: ip-masq-agent verbirgt Adressen nur zwischen Maschinen des Clusters.
