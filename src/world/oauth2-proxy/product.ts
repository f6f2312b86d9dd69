import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "oauth2-proxy",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
