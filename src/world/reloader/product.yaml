name: Reloader
checkedAgainst: memory
en: Rolls a workload out anew when its ConfigMap or Secret changes.
de: Rollt einen Workload neu aus, wenn sich seine ConfigMap oder sein Secret ändert.
