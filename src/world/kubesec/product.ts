import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Kubesec",
  checkedAgainst: "documentation",
  help: { en: "Scores the security of a manifest.", de: "Bewertet die Sicherheit eines Manifests." },
};
