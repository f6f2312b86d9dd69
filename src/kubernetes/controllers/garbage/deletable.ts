import type { ResourceDefinition } from "../../api/resource";

/** The garbage collector ignores Events, which expire by TTL. */
function isIgnored(def: ResourceDefinition): boolean {
  return def.resource === "events" && def.custom === undefined;
}

/** Returns the kinds that support list, watch and delete, except Events. */
export function collectableKinds(resources: readonly ResourceDefinition[]): ResourceDefinition[] {
  return resources.filter((def) => isStored(def) && !isIgnored(def) && def.verbs.includes("watch"));
}

/** All deletable namespaced kinds. A kind served in several versions appears once. */
export function namespacedKinds(resources: readonly ResourceDefinition[]): ResourceDefinition[] {
  return resources.filter(
    (def) => isStored(def) && def.namespaced && (def.conversion === undefined || def.custom !== undefined),
  );
}

function isStored(def: ResourceDefinition): boolean {
  return !def.virtual && def.verbs.includes("delete") && def.verbs.includes("list");
}
