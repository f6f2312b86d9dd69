import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Krew",
  checkedAgainst: "memory",
  help: { en: "A few plugins, such as ctx, ns, neat.", de: "Wenige Plugins, etwa ctx, ns, neat." },
};
