name: Linkerd
checkedAgainst: documentation
en: Linkerd puts proxies beside pods, which changes no traffic.
de: Linkerd stellt Proxys neben Pods, was am Verkehr nichts ändert.
