import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Sealed Secrets, kubeseal",
  checkedAgainst: "memory",
  help: { en: "Seals without real encryption.", de: "Versiegelt ohne echte Verschlüsselung." },
};
