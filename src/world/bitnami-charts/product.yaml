name: Bitnami Charts
checkedAgainst: memory
en: Simplified Helm charts written for Kubarium, such as nginx, mysql, postgresql, redis and wordpress.
de: Kleine Charts von uns für Helm, etwa nginx, mysql, postgresql, redis und wordpress.
