import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "minikube",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
