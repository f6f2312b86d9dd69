import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kube-bench",
  checkedAgainst: "documentation",
  help: { en: "CIS 1.12 checks of flags and files.", de: "Prüft Flags und Dateien nach CIS 1.12." },
};
