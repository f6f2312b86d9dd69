name: WordPress
needs: [apache-httpd, sql-databases]
checkedAgainst: memory
en: Keeps its title alone.
de: Merkt sich nur seinen Titel.
