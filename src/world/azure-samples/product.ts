import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "azure-samples",
  needs: ["rabbitmq", "redis"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
