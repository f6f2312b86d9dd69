name: Consul
checkedAgainst: memory
en: Consul knows its members and whether most servers are there; it keeps no keys and no services.
de: Consul kennt seine Mitglieder und weiß, ob die meisten Server da sind; Schlüssel und Dienste hat es nicht.
