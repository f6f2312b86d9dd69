name: Istio
needs: [envoy]
checkedAgainst: documentation
en: You can install Istio with istioctl and run Bookinfo. The proxies support HTTP VirtualServices, subsets, Gateways,
  HTTPRoutes, PeerAuthentications and AuthorizationPolicies. Token authentication, mirroring and circuit breakers are
  not supported, and produce a warning or an error. Probes and internet traffic bypass the proxies. Kiali shows its
  graph as a table.
de: istioctl installiert es, und Bookinfo läuft. Istios Proxys befolgen VirtualServices für HTTP, Subsets, Gateways,
  HTTPRoutes, PeerAuthentications und AuthorizationPolicies. Tokens, Spiegelung und Circuit Breaker kennen sie nicht;
  eine Warnung oder Ablehnung sagt das. Probes und Verkehr ins Internet gehen an ihnen vorbei. Kiali zeigt seinen
  Graphen als Tabelle.
