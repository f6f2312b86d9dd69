import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Vault",
  checkedAgainst: "documentation",
  help: { en: "Keeps secrets. No token expires.", de: "Behält Geheimnisse. Kein Token läuft ab." },
};
