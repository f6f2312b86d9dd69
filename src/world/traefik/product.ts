import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Traefik",
  needs: ["ingress-nginx"],
  checkedAgainst: "memory",
  help: {
    en: "Traefik obeys Ingresses, and IngressRoutes without their middlewares.",
    de: "Traefik befolgt Ingresses, und IngressRoutes ohne ihre Middlewares.",
  },
};
