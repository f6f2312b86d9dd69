name: kubectx, kubens
checkedAgainst: memory
en: They choose a context or a namespace.
de: Sie wählen Kontext oder Namespace.
