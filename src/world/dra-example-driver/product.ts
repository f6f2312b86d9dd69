import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "DRA Example Driver",
  checkedAgainst: "documentation",
  help: {
    en: "Offers made-up GPUs. Its ResourceSlices stay when it goes.",
    de: "Bietet erfundene GPUs an. Seine ResourceSlices bleiben, wenn er geht.",
  },
};
