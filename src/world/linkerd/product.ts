import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Linkerd",
  checkedAgainst: "documentation",
  help: {
    en: "Linkerd puts proxies beside pods, which changes no traffic.",
    de: "Linkerd stellt Proxys neben Pods, was am Verkehr nichts ändert.",
  },
};
