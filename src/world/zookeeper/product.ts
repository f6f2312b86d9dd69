import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "zookeeper",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
