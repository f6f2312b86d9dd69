name: Argo Workflows
checkedAgainst: documentation
en: Runs steps and DAGs as pods.
de: Führt Schritte und DAGs als Pods aus.
