export const isOfSystem = ({ namespace }: { readonly namespace: string }): boolean =>
  namespace === "kube-system";
