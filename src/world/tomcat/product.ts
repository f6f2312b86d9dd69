import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "tomcat",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
