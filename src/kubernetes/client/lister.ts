import type { ApiObject } from "../api/types";
import type { Informer } from "./informer";

/** The name of the index that `indexByNamespace` adds. */
export const BY_NAMESPACE = "namespace";

/** The name of the index that `indexByController` adds. */
export const BY_CONTROLLER = "controller";

export function indexByNamespace<T extends ApiObject>(informer: Informer<T>): void {
  informer.index(BY_NAMESPACE, (obj) => obj.metadata.namespace);
}

/** Indexes objects by the UID of their controller. Objects without one are under `orphans/NAMESPACE`. */
export function indexByController<T extends ApiObject>(informer: Informer<T>): void {
  informer.index(BY_CONTROLLER, controllerIndexValue);
}

/** The `indexByController` value for a namespace's objects without a controller. */
export function orphansOf(namespace: string | undefined): string {
  return `orphans/${namespace ?? ""}`;
}

function controllerIndexValue(obj: ApiObject): string {
  const owners = obj.metadata.ownerReferences;
  if (owners !== undefined) for (const owner of owners) if (owner.controller === true) return owner.uid;
  return orphansOf(obj.metadata.namespace);
}
