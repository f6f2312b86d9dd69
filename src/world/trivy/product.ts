import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "trivy",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
