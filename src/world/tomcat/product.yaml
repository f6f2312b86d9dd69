name: Tomcat
checkedAgainst: memory
en: Serves static pages alone.
de: Liefert nur statische Seiten aus.
