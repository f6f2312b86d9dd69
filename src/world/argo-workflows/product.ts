import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Argo Workflows",
  checkedAgainst: "documentation",
  help: { en: "Runs steps and DAGs as pods.", de: "Führt Schritte und DAGs als Pods aus." },
};
