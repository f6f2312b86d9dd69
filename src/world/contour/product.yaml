name: Contour
needs: [envoy, ingress-nginx, traefik]
checkedAgainst: memory
en: "Its quickstart, for Ingresses: no HTTPProxies."
de: "Sein Schnellstart, für Ingresses: keine HTTPProxies."
