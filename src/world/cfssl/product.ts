import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cfssl, cfssljson",
  checkedAgainst: "memory",
  help: { en: "They make and sign certificates.", de: "Sie erzeugen und signieren Zertifikate." },
};
