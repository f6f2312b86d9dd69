import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "operators",
  needs: ["rabbitmq"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
