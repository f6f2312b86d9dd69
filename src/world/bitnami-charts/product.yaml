name: Bitnami Charts
checkedAgainst: memory
en: Small charts of our own for Helm, such as nginx, mysql, postgresql, redis and wordpress.
de: Kleine Charts von uns für Helm, etwa nginx, mysql, postgresql, redis und wordpress.
