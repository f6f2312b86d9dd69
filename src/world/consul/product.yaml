name: Consul
checkedAgainst: memory
en: Tracks membership and server quorum. The key-value store and service catalog are not simulated.
de: Consul kennt seine Mitglieder und weiß, ob die meisten Server da sind; Schlüssel und Dienste hat es nicht.
