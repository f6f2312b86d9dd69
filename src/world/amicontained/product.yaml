name: amicontained
checkedAgainst: memory
en: Says what the kernel lets a container do.
de: Sagt, was der Kernel einem Container erlaubt.
