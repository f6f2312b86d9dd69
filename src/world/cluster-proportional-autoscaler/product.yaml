name: cluster-proportional-autoscaler
checkedAgainst: memory
en: Scales by the size of the cluster.
de: Skaliert nach der Größe des Clusters.
