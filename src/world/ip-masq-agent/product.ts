import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "ip-masq-agent",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
