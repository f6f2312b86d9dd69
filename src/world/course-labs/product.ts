import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "course-labs",
  needs: ["kubernetes-in-a-month-of-lunches"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
