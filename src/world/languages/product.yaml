name: Node.js, Python, Go
needs: [redis, sql-databases]
checkedAgainst: memory
en: Runs your own small programs in JavaScript (http, Express), Python (http.server, Flask) and Go. Only basic loops
  are supported, and no other packages are available. A stand-in runs in place of any other program.
de: "Kleine eigene Programme laufen, in JavaScript (http, Express), Python (http.server, Flask) und Go: nur mit den
  einfachsten Schleifen, ohne andere Pakete. Für alles andere läuft ein Ersatz."
