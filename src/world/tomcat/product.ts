import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Tomcat",
  checkedAgainst: "memory",
  help: { en: "Serves static pages alone.", de: "Liefert nur statische Seiten aus." },
};
