/** Is it the cluster's own, and not something that people brought? */
export const isOfSystem = ({ namespace }: { readonly namespace: string }): boolean =>
  namespace === "kube-system";
