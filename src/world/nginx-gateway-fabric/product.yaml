name: NGINX Gateway Fabric
needs: [envoy]
checkedAgainst: memory
en: Envoy Gateway under other names.
de: Envoy Gateway unter anderen Namen.
