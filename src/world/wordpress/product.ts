import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "WordPress",
  needs: ["apache-httpd", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "Keeps its title alone.", de: "Merkt sich nur seinen Titel." },
};
