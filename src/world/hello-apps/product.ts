import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "hello-app, hello-world, http-echo, kubernetes-bootcamp, whoami",
  checkedAgainst: "memory",
  help: { en: "Small images that greet or echo.", de: "Kleine Images, die grüßen oder antworten." },
};
