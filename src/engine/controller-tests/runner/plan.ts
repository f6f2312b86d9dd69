/** The changes, goal and invariant that an exercise supplies to the tests. */
import type { Manifest } from "../../../shared/kubernetes/controller-manifests";
import type { ApiObject } from "../../../kubernetes/api/types";
import { SECOND } from "../../../machine/kernel/time";
import { sampleNamespace } from "../exercises";
import type { Changes, Entry, Violations } from "../results";
import type { Driver, Steps } from "./driver";
import { describeObject, type StoredChange } from "./store-log";

export type Violation = Entry<Violations>;

export interface Change {
  readonly description: Entry<Changes>;
  readonly apply: () => Steps;
}

export type ChangeFactory = (driver: Driver) => Change;

export interface Plan {
  /** Runs before the controller is deployed. */
  readonly setUp: (driver: Driver) => Steps;
  /** The objects that the first change creates. */
  readonly samples: readonly Manifest[];
  /** The samples that `recreated` deletes. `slow-watch` touches objects of their kind. */
  readonly reconciled: readonly Manifest[];
  readonly changes: readonly ChangeFactory[];
  /** Further changes that only `no-faults` makes, to save time. */
  readonly edgeCases: readonly ChangeFactory[];
  /** The changes that `refused` makes after the first. Each should need few writes. */
  readonly refusable: readonly ChangeFactory[];
  /** If set, `refused` fails only the writes of this kind. */
  readonly refusedKind?: string;
  /** The kinds whose events `slow-watch` delays. */
  readonly childKinds: readonly string[];
  /** If set, the last change deletes the reconciled object, and this mechanism should remove its children. */
  readonly cleanup?: "owner" | "finalizer";
  readonly goal: (driver: Driver) => Violation | undefined;
  readonly invariant?: (driver: Driver, change: StoredChange) => Violation | undefined;
  readonly count?: (driver: Driver) => { readonly have: number; readonly wanted: number };
}

export const creation =
  (manifests: readonly Manifest[], prepare?: (driver: Driver) => Steps): ChangeFactory =>
  (driver) => ({
    description: { key: "create", values: { objects: manifests.map(describeObject) } },
    *apply() {
      if (prepare) yield* prepare(driver);
      yield* driver.declare(manifests);
    },
  });

export const inNamespace = (namespace: string, manifest: Manifest): Manifest => ({
  ...manifest,
  metadata: { ...manifest.metadata, namespace },
});

/** Creates an object in a new namespace, which admits pods once it has its ServiceAccount. */
export const creationInNewNamespace = (manifest: Manifest): ChangeFactory =>
  creation([manifest], function* (driver) {
    yield* driver.apply([sampleNamespace(manifest.metadata.namespace ?? "")]);
    yield* driver.wait(2 * SECOND);
  });

export const deletion =
  (object: ApiObject): ChangeFactory =>
  (driver) => ({
    description: { key: "delete", values: { object: describeObject(object) } },
    apply: () => driver.delete(object),
  });

/** Checks that the objects that the test deleted are gone. */
export function pendingDeletion({ store, deletedUids }: Driver): Violation | undefined {
  const stuck = store.list().find(({ metadata }) => deletedUids.has(metadata.uid));
  if (stuck === undefined) return undefined;
  const { finalizers = [] } = stuck.metadata;
  return { key: "not-deleted", values: { object: describeObject(stuck), finalizers } };
}

/** Checks that the objects that the test created still exist. */
export function missingSample({ store, declared }: Driver): Violation | undefined {
  const missing = [...declared.values()].find((manifest) => store.get(manifest) === undefined);
  return missing && { key: "sample-deleted", values: { object: describeObject(missing) } };
}

export const leftOver = (objects: readonly ApiObject[]): Violation | undefined =>
  objects.length === 0 ? undefined : { key: "left-over", values: { objects: objects.map(describeObject) } };
