import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "nginx-gateway-fabric",
  needs: ["envoy"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
