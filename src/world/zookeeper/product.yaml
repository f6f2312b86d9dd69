name: ZooKeeper
checkedAgainst: memory
en: Its servers share what one is told.
de: Seine Server teilen, was einer erfährt.
