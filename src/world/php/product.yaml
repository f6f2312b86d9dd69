name: PHP
needs: [apache-httpd, sql-databases]
checkedAgainst: memory
en: Runs PHP pages that have no loops. MySQL support is limited to logging in. A stand-in runs in place of any other
  script.
de: Seiten in PHP laufen ohne Schleifen und können sich bei MySQL nur anmelden. Für alles andere läuft ein Ersatz.
