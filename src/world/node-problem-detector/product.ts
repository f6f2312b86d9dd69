import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Node Problem Detector",
  checkedAgainst: "memory",
  help: { en: "Runs no plugins and has no metrics.", de: "Hat weder Plugins noch Metriken." },
};
