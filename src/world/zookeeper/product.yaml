name: ZooKeeper
checkedAgainst: memory
en: Writes are replicated to all servers.
de: Seine Server teilen, was einer erfährt.
