import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Learn Kubernetes in a Month of Lunches",
  needs: ["base", "sql-databases"],
  checkedAgainst: "documentation",
  help: { en: "Models of the book’s kiamol images.", de: "Modelle der kiamol-Images des Buchs." },
};
