import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "Docker Voting App",
  needs: ["redis", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "vote, worker and result count votes.", de: "vote, worker und result zählen Stimmen." },
};
