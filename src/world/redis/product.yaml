name: Redis
checkedAgainst: memory
en: Supports strings, lists, HSET, HGETALL and PUBLISH. redis-cli cannot subscribe, and other subscribers poll for
  messages every second. Snapshots and the append-only file hold JSON. The only user is default, and unknown
  directives are ignored. redis-sentinel is a stand-in.
de: redis kennt Texte, Listen, HSET, HGETALL und PUBLISH; redis-cli kann nichts abonnieren. Programme mit Abonnement
  holen ihre Nachrichten jede Sekunde. Snapshots und die Append-only-Datei enthalten JSON. Es gibt nur den Benutzer
  default, und unbekannte Direktiven werden ignoriert. Für redis-sentinel läuft ein Ersatz.
