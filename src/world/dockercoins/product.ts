import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "DockerCoins",
  needs: ["redis"],
  checkedAgainst: "documentation",
  help: { en: "Measures its speed every 10 seconds.", de: "Misst sein Tempo alle 10 Sekunden." },
};
