import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "metrics-server",
  checkedAgainst: "documentation",
  help: { en: "It is installed from the start.", de: "Er ist von Anfang an installiert." },
};
