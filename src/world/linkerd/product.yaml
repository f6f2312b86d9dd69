name: Linkerd
checkedAgainst: documentation
en: Injects sidecar proxies, which do not affect traffic.
de: Linkerd stellt Proxys neben Pods, was am Verkehr nichts ändert.
