/**
 * The served kinds as known to a process's controllers: built-in kinds, plus CRDs from an informer. Upstream instead
 * polls discovery every 30 s.
 */
import { customResourceDefinitions } from "../../api/kinds/custom-resource-definition";
import { lazyRules } from "../../api/lazy-rules";
import { conditionStatus } from "../../api/objects/meta";
import { findKind, resources } from "../../api/registry";
import type { ResourceDefinition } from "../../api/resource";
import type { CustomResourceDefinition } from "../../api/types";
import type { InformerFactory } from "../../client/informer-factory";
import type { Future } from "../../../machine/kernel/future";

/** Notified when a custom kind is added or removed; `def` is its storage version. */
export interface KindListener {
  added(def: ResourceDefinition): void;
  removed(def: ResourceDefinition): void;
}

export class ServedKinds {
  readonly synced: Future<void>;
  /** Served versions by CRD name, with the storage version first. */
  readonly #custom = new Map<string, readonly ResourceDefinition[]>();
  readonly #listeners: KindListener[] = [];

  constructor(informers: InformerFactory) {
    const informer = informers.informer(customResourceDefinitions);
    this.synced = informer.synced;
    informer.addHandler({
      onAdd: (crd) => this.#learn(crd),
      onUpdate: (old, crd) => {
        if (old.spec !== crd.spec || isEstablished(old) !== isEstablished(crd)) this.#learn(crd);
      },
      onDelete: (crd) => this.#forget(crd.metadata.name),
    });
  }

  /** Subscribes to custom kinds, starting with the existing ones. */
  listen(listener: KindListener): void {
    this.#listeners.push(listener);
    for (const [stored] of this.#custom.values()) if (stored !== undefined) listener.added(stored);
  }

  /** Looks up a definition by `apiVersion` and `kind`. */
  find(apiVersion: string, kind: string): ResourceDefinition | undefined {
    const own = findKind(apiVersion, kind);
    if (own !== undefined || this.#custom.size === 0) return own;
    for (const versions of this.#custom.values()) {
      for (const def of versions) if (def.apiVersion === apiVersion && def.kind === kind) return def;
    }
    return undefined;
  }

  /** Returns all served kinds, with custom kinds in their storage version. */
  all(): readonly ResourceDefinition[] {
    const custom = [...this.#custom.values()].flatMap((versions) => versions.slice(0, 1));
    return custom.length === 0 ? resources : [...resources, ...custom];
  }

  #learn(crd: CustomResourceDefinition): void {
    const { name } = crd.metadata;
    if (!isEstablished(crd)) {
      this.#forget(name);
      return;
    }
    const known = this.#custom.get(name)?.[0];
    const versions = lazyRules.get().definition.resources(crd);
    this.#custom.set(name, versions);
    const [stored] = versions;
    if (stored === undefined || known?.apiVersion === stored.apiVersion) return;
    if (known !== undefined) this.#notify("removed", known);
    this.#notify("added", stored);
  }

  #forget(name: string): void {
    const known = this.#custom.get(name)?.[0];
    if (!this.#custom.delete(name) || known === undefined) return;
    this.#notify("removed", known);
  }

  #notify(what: keyof KindListener, def: ResourceDefinition): void {
    for (const listener of this.#listeners) listener[what](def);
  }
}

function isEstablished({ status }: CustomResourceDefinition): boolean {
  return conditionStatus(status.conditions, "Established") === "True";
}
