name: Apache httpd
checkedAgainst: memory
en: The image httpd serves pages.
de: Das Image httpd liefert Seiten aus.
