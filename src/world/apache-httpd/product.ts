import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "apache-httpd",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
