import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Kubernetes in Action",
  needs: ["envoy", "mongodb"],
  checkedAgainst: "documentation",
  help: { en: "The book’s luksa/kubia and kiada.", de: "luksa/kubia und kiada aus dem Buch." },
};
