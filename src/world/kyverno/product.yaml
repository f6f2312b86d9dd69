name: Kyverno
checkedAgainst: documentation
en: Kyverno obeys ClusterPolicies, Policies, ValidatingPolicies and MutatingPolicies; it checks no images or Pod
  Security, and none of its other kinds.
de: Kyverno befolgt ClusterPolicies, Policies, ValidatingPolicies und MutatingPolicies; es prüft keine Images und
  keine Pod Security, und von seinen anderen Arten keine.
