import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "amicontained",
  checkedAgainst: "memory",
  help: {
    en: "Says what the kernel lets a container do.",
    de: "Sagt, was der Kernel einem Container erlaubt.",
  },
};
