import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Jenkins",
  checkedAgainst: "memory",
  help: { en: "Its first password, pages and plugins.", de: "Sein erstes Passwort, Seiten und Plugins." },
};
