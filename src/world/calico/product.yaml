name: Calico
checkedAgainst: documentation
en: Only adds Calico policies to the existing network. The policies are custom resources in a single tier, and require
  the Tigera operator. Whisker does not show flows.
de: Fügt dem vorhandenen Netz nur seine Policies hinzu. Sie sind hier eigene Arten, alle in einem Tier, und brauchen
  den Tigera-Operator. Whisker zeigt keine Flows.
