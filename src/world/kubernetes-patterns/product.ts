import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Kubernetes Patterns",
  checkedAgainst: "documentation",
  help: { en: "Models of the k8spatterns images.", de: "Modelle der k8spatterns-Images." },
};
