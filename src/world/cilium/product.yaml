name: Cilium
checkedAgainst: documentation
en: Adds only its policies to the network that is there. They know no names (toFQDNs, dns) and no Services, and look
  only at HTTP that comes in. Hubble shows no flows. cilium-dbg lists endpoints and Cilium’s own policies.
de: Fügt dem vorhandenen Netz nur seine Policies hinzu. Sie kennen keine Namen (toFQDNs, dns) und keine Services und
  prüfen nur eingehendes HTTP. Hubble zeigt keine Flows. cilium-dbg listet Endpoints und Ciliums eigene Policies.
