import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Tracee",
  checkedAgainst: "memory",
  help: {
    en: "Tracee sees what strace sees, in the pods of its node.",
    de: "Tracee sieht, was strace sieht, in den Pods seines Nodes.",
  },
};
