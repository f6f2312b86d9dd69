name: Argo Rollouts
checkedAgainst: documentation
en: Supports canary rollouts and kubectl argo rollouts. Analysis runs are not simulated.
de: Canaries und kubectl argo rollouts. Es macht keine Analysen.
