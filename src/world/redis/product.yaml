name: Redis
checkedAgainst: memory
en: Supports strings, lists, HSET, HGETALL and PUBLISH. redis-cli cannot subscribe, and other subscribers poll for
  messages every second. redis-sentinel is a stand-in.
de: redis kennt Texte, Listen, HSET, HGETALL und PUBLISH; redis-cli kann nichts abonnieren. Programme mit Abonnement
  holen ihre Nachrichten jede Sekunde. Für redis-sentinel läuft ein Ersatz.
