name: NGINX Gateway Fabric
needs: [envoy]
checkedAgainst: memory
en: Uses the Envoy Gateway simulation with different names.
de: Envoy Gateway unter anderen Namen.
