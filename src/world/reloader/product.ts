import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Reloader",
  checkedAgainst: "memory",
  help: {
    en: "Rolls a workload out anew when its ConfigMap or Secret changes.",
    de: "Rollt einen Workload neu aus, wenn sich seine ConfigMap oder sein Secret ändert.",
  },
};
