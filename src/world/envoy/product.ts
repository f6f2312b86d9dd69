import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "envoy",
  needs: ["ingress-nginx"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
