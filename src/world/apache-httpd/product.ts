import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Apache httpd",
  checkedAgainst: "memory",
  help: { en: "The image httpd serves pages.", de: "Das Image httpd liefert Seiten aus." },
};
