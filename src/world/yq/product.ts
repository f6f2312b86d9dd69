import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "yq",
  checkedAgainst: "memory",
  help: { en: "Knows only the functions of jq.", de: "Kennt nur die Funktionen von jq." },
};
