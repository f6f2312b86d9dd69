import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubectx, kubens",
  checkedAgainst: "memory",
  help: { en: "They choose a context or a namespace.", de: "Sie wählen Kontext oder Namespace." },
};
