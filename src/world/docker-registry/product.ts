import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "docker-registry",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
