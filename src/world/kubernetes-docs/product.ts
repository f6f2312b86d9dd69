import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes.io",
  needs: ["redis"],
  checkedAgainst: "documentation",
  help: { en: "k8s.io/examples, such as the guestbook.", de: "k8s.io/examples, etwa das Guestbook." },
};
