import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Course Labs",
  needs: ["kubernetes-in-a-month-of-lunches"],
  checkedAgainst: "memory",
  help: { en: "Images such as sixeyed/configurable.", de: "Images wie sixeyed/configurable." },
};
