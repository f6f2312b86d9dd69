name: kubectx, kubens
checkedAgainst: memory
en: These tools switch the current context or namespace.
de: Sie wählen Kontext oder Namespace.
