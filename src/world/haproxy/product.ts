import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "HAProxy",
  checkedAgainst: "memory",
  help: { en: "Passes requests to servers in turn.", de: "Gibt Anfragen reihum an Server weiter." },
};
