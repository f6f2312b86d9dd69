import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "grafana",
  needs: ["prometheus"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
