import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Argo Rollouts",
  checkedAgainst: "documentation",
  help: {
    en: "Canaries, and kubectl argo rollouts. It runs no analyses.",
    de: "Canaries und kubectl argo rollouts. Es macht keine Analysen.",
  },
};
