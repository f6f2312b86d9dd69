import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "rabbitmq",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
