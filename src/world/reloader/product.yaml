name: Reloader
checkedAgainst: memory
en: Triggers a rollout when a workload’s ConfigMap or Secret changes.
de: Rollt einen Workload neu aus, wenn sich seine ConfigMap oder sein Secret ändert.
