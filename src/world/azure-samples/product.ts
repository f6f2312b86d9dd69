import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Azure Samples",
  needs: ["rabbitmq", "redis"],
  checkedAgainst: "documentation",
  help: { en: "azure-vote-front and the AKS store.", de: "azure-vote-front und der AKS-Shop." },
};
