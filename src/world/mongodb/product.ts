import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "MongoDB, mongosh, mongo-express",
  checkedAgainst: "memory",
  help: { en: "Keeps documents; has no mongodump.", de: "Behält Dokumente; hat kein mongodump." },
};
