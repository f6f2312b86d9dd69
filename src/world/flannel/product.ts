import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Flannel",
  checkedAgainst: "memory",
  help: { en: "Adds only its files to the network.", de: "Fügt dem Netz nur seine Dateien hinzu." },
};
