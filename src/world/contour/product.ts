import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "contour",
  needs: ["envoy", "ingress-nginx", "traefik"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
