name: Redis
checkedAgainst: memory
en: redis knows texts, lists, HSET, HGETALL and PUBLISH; redis-cli cannot subscribe. Programs that subscribe fetch
  their messages each second. A stand-in runs for redis-sentinel.
de: redis kennt Texte, Listen, HSET, HGETALL und PUBLISH; redis-cli kann nichts abonnieren. Programme mit Abonnement
  holen ihre Nachrichten jede Sekunde. Für redis-sentinel läuft ein Ersatz.
