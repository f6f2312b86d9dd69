import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Contour",
  needs: ["envoy", "ingress-nginx", "traefik"],
  checkedAgainst: "memory",
  help: { en: "For Ingresses alone: no HTTPProxies.", de: "Nur für Ingresses: keine HTTPProxies." },
};
