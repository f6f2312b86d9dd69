name: amicontained
checkedAgainst: memory
en: Reports a container’s kernel privileges.
de: Sagt, was der Kernel einem Container erlaubt.
