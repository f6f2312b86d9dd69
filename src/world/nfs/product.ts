import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "NFS, nfs-subdir-external-provisioner",
  checkedAgainst: "documentation",
  help: { en: "Only servers that run in the cluster.", de: "Nur Server, die im Cluster laufen." },
};
