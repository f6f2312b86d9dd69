name: Tracee
checkedAgainst: memory
en: Reports the same system calls as strace, for the pods on its node.
de: Tracee sieht, was strace sieht, in den Pods seines Nodes.
