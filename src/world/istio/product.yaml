name: Istio
needs: [envoy]
checkedAgainst: documentation
en: istioctl installs it, and Bookinfo runs. Istio’s proxies obey VirtualServices for HTTP, subsets, Gateways,
  HTTPRoutes, PeerAuthentications and AuthorizationPolicies. They know no tokens, mirrors or circuit breakers; a
  warning or a refusal says so. Probes and traffic to the internet go past them. Kiali shows its graph as a table.
de: istioctl installiert es, und Bookinfo läuft. Istios Proxys befolgen VirtualServices für HTTP, Subsets, Gateways,
  HTTPRoutes, PeerAuthentications und AuthorizationPolicies. Tokens, Spiegelung und Circuit Breaker kennen sie nicht;
  eine Warnung oder Ablehnung sagt das. Probes und Verkehr ins Internet gehen an ihnen vorbei. Kiali zeigt seinen
  Graphen als Tabelle.
