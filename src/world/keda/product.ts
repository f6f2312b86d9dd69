import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "keda",
  needs: ["rabbitmq", "redis"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
