name: Tomcat
checkedAgainst: memory
en: Serves only static pages.
de: Liefert nur statische Seiten aus.
