export const isInSystemNamespace = ({ namespace }: { readonly namespace: string }): boolean =>
  namespace === "kube-system";
