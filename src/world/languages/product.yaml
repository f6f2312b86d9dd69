name: Node.js, Python, Go
needs: [redis, sql-databases]
checkedAgainst: memory
en: "Small programs of your own run, in JavaScript (http, Express), Python (http.server, Flask) and Go: with the
  simplest loops alone, and no other packages. For all else a stand-in runs."
de: "Kleine eigene Programme laufen, in JavaScript (http, Express), Python (http.server, Flask) und Go: nur mit den
  einfachsten Schleifen, ohne andere Pakete. Für alles andere läuft ein Ersatz."
