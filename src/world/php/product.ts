import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "php",
  needs: ["apache-httpd", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
