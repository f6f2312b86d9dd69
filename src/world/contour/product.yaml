name: Contour
needs: [envoy, ingress-nginx, traefik]
checkedAgainst: memory
en: The quickstart installation serves Ingresses. HTTPProxies are not supported.
de: "Sein Schnellstart, für Ingresses: keine HTTPProxies."
