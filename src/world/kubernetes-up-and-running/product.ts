import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Kubernetes: Up and Running",
  checkedAgainst: "documentation",
  help: { en: "A model of the book’s kuard.", de: "Ein Modell von kuard aus dem Buch." },
};
