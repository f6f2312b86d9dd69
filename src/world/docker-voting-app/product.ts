import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "docker-voting-app",
  needs: ["redis", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
