import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "open-policy-agent",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
