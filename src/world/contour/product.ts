import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Contour",
  needs: ["envoy", "ingress-nginx", "traefik"],
  checkedAgainst: "memory",
  help: {
    en: "Its quickstart, for Ingresses: no HTTPProxies.",
    de: "Sein Schnellstart, für Ingresses: keine HTTPProxies.",
  },
};
