export interface NamespacedName {
  readonly namespace: string;
  readonly name: string;
}

export const namespacedKey = ({ namespace, name }: NamespacedName): string => `${namespace}/${name}`;

/** Omits the namespace `default`. */
export const displayName = (named: NamespacedName): string =>
  named.namespace === "default" ? named.name : namespacedKey(named);
