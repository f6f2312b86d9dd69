import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Kustomize",
  checkedAgainst: "real program",
  help: {
    en: "Knows no plugins of others. Only what it builds is compared, with the real kubectl kustomize.",
    de: "Kennt keine fremden Plugins. Verglichen ist nur, was es baut, mit dem echten kubectl kustomize.",
  },
};
