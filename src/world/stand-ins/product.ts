import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Drupal, Memcached, phpMyAdmin, Sock Shop, Volcano",
  checkedAgainst: "memory",
  help: { en: "They start, and do little more.", de: "Sie starten und tun kaum mehr." },
};
