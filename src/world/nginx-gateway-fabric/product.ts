import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "NGINX Gateway Fabric",
  needs: ["envoy"],
  checkedAgainst: "memory",
  help: { en: "Envoy Gateway under other names.", de: "Envoy Gateway unter anderen Namen." },
};
