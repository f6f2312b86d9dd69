name: Tracee
checkedAgainst: memory
en: Tracee sees what strace sees, in the pods of its node.
de: Tracee sieht, was strace sieht, in den Pods seines Nodes.
