name: Calico
checkedAgainst: documentation
en: Adds only its policies to the network that is there. They are custom kinds here, all of one tier, and need the
  Tigera operator. Whisker shows no flows.
de: Fügt dem vorhandenen Netz nur seine Policies hinzu. Sie sind hier eigene Arten, alle in einem Tier, und brauchen
  den Tigera-Operator. Whisker zeigt keine Flows.
