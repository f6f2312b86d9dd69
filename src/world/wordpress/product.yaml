name: WordPress
needs: [apache-httpd, sql-databases]
checkedAgainst: memory
en: Stores only the site title.
de: Merkt sich nur seinen Titel.
