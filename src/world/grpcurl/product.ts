import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "grpcurl",
  checkedAgainst: "memory",
  help: { en: "Calls of gRPC travel as JSON.", de: "Aufrufe von gRPC reisen als JSON." },
};
