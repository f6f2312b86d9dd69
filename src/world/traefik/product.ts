import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "traefik",
  needs: ["ingress-nginx"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
