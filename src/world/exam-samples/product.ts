import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "KodeKloud, CKAD Exercises",
  needs: ["sql-databases"],
  checkedAgainst: "memory",
  help: { en: "Images of labs for CKA, CKAD and CKS.", de: "Images aus Labs für CKA, CKAD und CKS." },
};
