import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "stern",
  checkedAgainst: "memory",
  help: { en: "Follows the logs of several pods.", de: "Folgt den Logs mehrerer Pods." },
};
