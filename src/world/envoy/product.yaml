name: Envoy, Envoy Gateway
needs: [ingress-nginx]
checkedAgainst: documentation
en: Envoy Gateway knows HTTPRoutes and GRPCRoutes with all filters but mirrors, and no other routes or kinds. Calls of
  gRPC travel as JSON.
de: Envoy Gateway kennt HTTPRoutes und GRPCRoutes mit allen Filtern außer dem Spiegeln und keine anderen Routen oder
  Arten. Aufrufe von gRPC reisen als JSON.
