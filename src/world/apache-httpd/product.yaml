name: Apache httpd
checkedAgainst: memory
en: The httpd image serves web pages.
de: Das Image httpd liefert Seiten aus.
