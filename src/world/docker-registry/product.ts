import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Docker Registry",
  checkedAgainst: "memory",
  help: { en: "Keeps and lists pushed manifests.", de: "Behält und listet gepushte Manifeste." },
};
