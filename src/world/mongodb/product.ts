import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "MongoDB, mongosh, mongo-express",
  checkedAgainst: "memory",
  help: {
    en: "Keeps documents. mongodump is a stand-in.",
    de: "Behält Dokumente. mongodump ist ein Ersatz.",
  },
};
