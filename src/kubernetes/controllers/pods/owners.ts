/**
 * Finds an object's controller, and potential owners whose selectors match it
 * (`pkg/controller/controller_ref_manager.go` and each controller's resolveControllerRef).
 */
import { controllerOf } from "../../api/objects/meta";
import type { Selector } from "../../api/requests/selector";
import type { ApiObject, OwnerReference } from "../../api/types";
import type { Informer } from "../../client/informer";
import { BY_NAMESPACE } from "../../client/lister";

/** Resolves an owner reference from the cache, checking kind and UID. */
export function resolveOwner<T extends ApiObject>(
  owners: Informer<T>,
  namespace: string | undefined,
  ref: OwnerReference | undefined,
): T | undefined {
  if (ref?.kind !== owners.def.kind) return undefined;
  const owner = owners.get(`${namespace}/${ref.name}`);
  return owner?.metadata.uid === ref.uid ? owner : undefined;
}

/** Looks up the controller of `obj` in the cache. */
export function ownerOf<T extends ApiObject>(owners: Informer<T>, obj: ApiObject): T | undefined {
  return resolveOwner(owners, obj.metadata.namespace, controllerOf(obj));
}

/** Calls `wake` for each object of `obj`'s namespace whose selector matches it; needs `indexByNamespace`. */
export function wakeMatching<T extends ApiObject>(
  owners: Informer<T>,
  selectorOf: (owner: T) => Selector,
  obj: ApiObject,
  wake: (owner: T) => void,
): void {
  const { namespace = "", labels } = obj.metadata;
  for (const owner of owners.bucket(BY_NAMESPACE, namespace)?.values() ?? []) {
    if (selectorOf(owner).matches(labels)) wake(owner);
  }
}
