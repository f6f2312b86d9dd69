import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cluster-proportional-autoscaler",
  checkedAgainst: "memory",
  help: { en: "Scales by the size of the cluster.", de: "Skaliert nach der Größe des Clusters." },
};
