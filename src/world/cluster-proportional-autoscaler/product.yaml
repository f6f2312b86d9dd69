name: cluster-proportional-autoscaler
checkedAgainst: memory
en: Scales a workload in proportion to the cluster’s size.
de: Skaliert nach der Größe des Clusters.
