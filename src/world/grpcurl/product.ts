import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "grpcurl",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
