name: PHP
needs: [apache-httpd, sql-databases]
checkedAgainst: memory
en: Pages of PHP run without loops, and can only log in to MySQL. For all else a stand-in runs.
de: Seiten in PHP laufen ohne Schleifen und können sich bei MySQL nur anmelden. Für alles andere läuft ein Ersatz.
