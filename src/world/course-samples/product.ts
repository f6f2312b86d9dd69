import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Kubernetes by Example, EKS Workshop, Stack Simplify",
  needs: ["base", "mongodb", "redis", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "Sample apps of these and other courses.", de: "Beispiele dieser und anderer Kurse." },
};
