name: Kyverno
checkedAgainst: documentation
en: Enforces ClusterPolicies, Policies, ValidatingPolicies and MutatingPolicies. Image verification, Pod Security
  rules and other Kyverno kinds are not supported.
de: Kyverno befolgt ClusterPolicies, Policies, ValidatingPolicies und MutatingPolicies; es prüft keine Images und
  keine Pod Security, und von seinen anderen Arten keine.
