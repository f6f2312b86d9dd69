name: Envoy, Envoy Gateway
needs: [ingress-nginx]
checkedAgainst: documentation
en: Envoy Gateway supports HTTPRoutes and GRPCRoutes with all filters except mirroring. Other route types and custom
  resources are not supported. gRPC calls are sent as JSON.
de: Envoy Gateway kennt HTTPRoutes und GRPCRoutes mit allen Filtern außer dem Spiegeln und keine anderen Routen oder
  Arten. Aufrufe von gRPC reisen als JSON.
