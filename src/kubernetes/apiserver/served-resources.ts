/**
 * The resources that one API server serves: built-in kinds, plus the CRDs that it has observed
 * (apiextensions-apiserver `pkg/apiserver/customresource_handler.go`).
 */
import { customResourceDefinitions } from "../api/kinds/custom-resource-definition";
import { lazyRules } from "../api/lazy-rules";
import { conditionHolds } from "../api/objects/meta";
import { findResource, resources } from "../api/registry";
import type { ResourceDefinition } from "../api/resource";
import type { CustomResourceDefinition } from "../api/types";
import type { CacheEvent } from "./cache/cache-event";
import type { Caches } from "./cache/caches";

/** A CRD and the resource definitions built from it. */
interface Served {
  readonly crd: CustomResourceDefinition;
  readonly definitions: readonly ResourceDefinition[];
}

export class ServedResources {
  readonly #caches: Caches;
  readonly #custom = new Map<string, Served>();
  readonly #byPath = new Map<string, ResourceDefinition>();
  readonly #unserved: ReadonlySet<ResourceDefinition> | undefined;
  #all: readonly ResourceDefinition[] = resources;

  constructor(caches: Caches, unserved?: ReadonlySet<ResourceDefinition>) {
    this.#unserved = unserved;
    if (unserved !== undefined) this.#index();
    this.#caches = caches;
    caches.of(customResourceDefinitions).listeners.push((event) => this.#learn(event));
  }

  /** Looks up a resource by group, version and plural, e.g. `("apps", "v1", "deployments")`. */
  find(group: string, version: string, resource: string): ResourceDefinition | undefined {
    const own = findResource(group, version, resource);
    if (own !== undefined && this.#unserved?.has(own) === true) return undefined;
    if (own !== undefined || this.#byPath.size === 0) return own;
    return this.#byPath.get(`${group}/${version}/${resource}`);
  }

  /** Returns all served resources. The reference is stable until they change. */
  all(): readonly ResourceDefinition[] {
    return this.#all;
  }

  /** The resource definitions of an established CRD. */
  ofDefinition(name: string): readonly ResourceDefinition[] {
    return this.#custom.get(name)?.definitions ?? [];
  }

  #learn({ type, object }: CacheEvent): void {
    const crd = object as CustomResourceDefinition;
    const { name } = crd.metadata;
    const known = this.#custom.get(name);
    if (type === "DELETED" || !conditionHolds(crd.status.conditions, "Established")) {
      if (known === undefined) return;
      this.#custom.delete(name);
      this.#caches.removeCustom(name);
    } else {
      if (known !== undefined && isSame(known.crd, crd)) return;
      const definitions = lazyRules.get().definition.resources(crd);
      this.#custom.set(name, { crd, definitions });
      this.#caches.addCustom(name, definitions);
    }
    this.#index();
  }

  #index(): void {
    const made: ResourceDefinition[] = [];
    this.#byPath.clear();
    for (const { definitions } of this.#custom.values()) {
      for (const def of definitions) {
        made.push(def);
        this.#byPath.set(`${def.group}/${def.version}/${def.resource}`, def);
      }
    }
    this.#all = [...resources.filter((def) => this.#unserved?.has(def) !== true), ...made];
  }
}

/** Whether two revisions of a CRD produce the same resource definitions. */
function isSame(a: CustomResourceDefinition, b: CustomResourceDefinition): boolean {
  return a.spec === b.spec && a.metadata.deletionTimestamp === b.metadata.deletionTimestamp;
}
