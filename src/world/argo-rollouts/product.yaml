name: Argo Rollouts
checkedAgainst: documentation
en: Canaries, and kubectl argo rollouts. It runs no analyses.
de: Canaries und kubectl argo rollouts. Es macht keine Analysen.
