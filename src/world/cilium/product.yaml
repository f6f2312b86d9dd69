name: Cilium
checkedAgainst: documentation
en: Only adds Cilium policies to the existing network. Rules for DNS names (toFQDNs, dns) and Services are not
  supported, and HTTP rules apply only to ingress traffic. Hubble does not show flows. cilium-dbg lists endpoints and
  Cilium policies.
de: Fügt dem vorhandenen Netz nur seine Policies hinzu. Sie kennen keine Namen (toFQDNs, dns) und keine Services und
  prüfen nur eingehendes HTTP. Hubble zeigt keine Flows. cilium-dbg listet Endpoints und Ciliums eigene Policies.
