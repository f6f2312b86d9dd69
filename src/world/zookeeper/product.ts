import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "ZooKeeper",
  checkedAgainst: "memory",
  help: { en: "Its servers share what one is told.", de: "Seine Server teilen, was einer erfährt." },
};
