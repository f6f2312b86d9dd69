import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "gatekeeper",
  needs: ["open-policy-agent"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
