/**
 * The CRD controllers in every API server: check for name conflicts, establish the kind, and remove its objects on
 * deletion (apiextensions-apiserver `pkg/controller/{status,establish,finalizer}`).
 */
import { ok } from "../../../../shared/result";
import { CLEANUP_FINALIZER, customResourceDefinitions } from "../../../api/kinds/custom-resource-definition";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { conditionHolds, conditionStatus } from "../../../api/objects/meta";
import type { CustomResourceDefinition } from "../../../api/types";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import { withCondition, withTermination, type Condition } from "../../registry/definition-conditions";
import { deleteObject } from "../../registry/delete";
import { guaranteedUpdate, KEEP } from "../../registry/guaranteed-update";
import { trackAs } from "../../registry/manage";
import { ownScope, type Scope } from "../../registry/scope";
import type { Server } from "../../server";

type Names = CustomResourceDefinition["spec"]["names"];

/** The poll interval and timeout for deleting a CRD's objects. */
const POLL: Micros = 1 * SECOND;
const CLEANUP_TIMEOUT: Micros = 60 * SECOND;

function scopeOf(server: Server, name: string): Scope {
  return { ...ownScope(server, customResourceDefinitions, "update", "", name), subresource: "status" };
}

/** Updates a CRD's status if it has changed. */
function* changeStatus(
  server: Server,
  name: string,
  change: (crd: CustomResourceDefinition) => CustomResourceDefinition | undefined,
): Task<boolean> {
  server.kernel.setQuiet(false);
  const scope = scopeOf(server, name);
  const done = yield* guaranteedUpdate(server, scope, (existing) => {
    if (existing === undefined) return ok(KEEP);
    const next = change(existing as CustomResourceDefinition);
    if (next === undefined || deepEqual(next, existing)) return ok(KEEP);
    const gone =
      next.metadata.deletionTimestamp !== undefined && (next.metadata.finalizers ?? []).length === 0;
    if (gone) return ok({ act: "remove" });
    const object = trackAs("status")(server, scope, next, existing);
    return ok({ act: "put", object, type: "status" });
  });
  return done.ok;
}

export function* settleNames(server: Server, name: string): Task {
  yield* changeStatus(server, name, (crd) => withNames(server, crd));
}

/** Accepts the names in one sync, and establishes the CRD in the next. */
function withNames(server: Server, crd: CustomResourceDefinition): CustomResourceDefinition {
  const { names } = crd.spec;
  const conflict = conflictOf(names, takenNames(server, crd));
  const accepted = conflict === undefined;
  const now = server.process.wallTime;
  const verdict: Condition = accepted
    ? { type: "NamesAccepted", status: "True", reason: "NoConflicts", message: "no conflicts found" }
    : { type: "NamesAccepted", status: "False", ...conflict };
  const before = conditionStatus(crd.status.conditions, "NamesAccepted");
  let conditions = withCondition(crd.status.conditions, verdict, now);
  if (!conditionHolds(conditions, "Established")) {
    conditions = withCondition(conditions, establishment(accepted, before === "True"), now);
  }
  const acceptedNames = accepted ? names : crd.status.acceptedNames;
  return { ...crd, status: { ...crd.status, acceptedNames, conditions } } as CustomResourceDefinition;
}

function establishment(accepted: boolean, before: boolean): Condition {
  const type = "Established";
  if (!accepted) {
    return { type, status: "False", reason: "NotAccepted", message: "not all names are accepted" };
  }
  const message = "the initial names have been accepted";
  return before
    ? { type, status: "True", reason: "InitialNamesAccepted", message }
    : { type, status: "False", reason: "Installing", message };
}

/** Names used by other CRDs in the group. */
interface Taken {
  readonly resources: ReadonlySet<string>;
  readonly kinds: ReadonlySet<string>;
}

function takenNames({ caches }: Server, crd: CustomResourceDefinition): Taken {
  const found = { resources: new Set<string>(), kinds: new Set<string>() };
  for (const object of caches.of(customResourceDefinitions).all()) {
    const other = object as CustomResourceDefinition;
    if (other.metadata.name === crd.metadata.name || other.spec.group !== crd.spec.group) continue;
    const {
      plural,
      singular,
      shortNames = [],
      kind,
      listKind,
    } = other.status.acceptedNames ?? other.spec.names;
    for (const name of [plural, singular ?? "", ...shortNames]) if (name !== "") found.resources.add(name);
    for (const name of [kind, listKind ?? ""]) if (name !== "") found.kinds.add(name);
  }
  return found;
}

function conflictOf(names: Names, taken: Taken): Pick<Condition, "reason" | "message"> | undefined {
  const { plural, singular, shortNames = [], kind, listKind } = names;
  const questions: [string, string, ReadonlySet<string>][] = [
    ["PluralConflict", plural, taken.resources],
    ["SingularConflict", singular ?? "", taken.resources],
    ...shortNames.map((name): [string, string, ReadonlySet<string>] => [
      "ShortNamesConflict",
      name,
      taken.resources,
    ]),
    ["KindConflict", kind, taken.kinds],
    ["ListKindConflict", listKind ?? "", taken.kinds],
  ];
  for (const [reason, name, used] of questions) {
    if (used.has(name)) return { reason, message: `"${name}" is already in use` };
  }
  return undefined;
}

/** Deletes a CRD's objects, then removes its finalizer. Returns false if some objects remain. */
export function* cleanUp(server: Server, name: string): Task<boolean> {
  const crd = server.caches.find(customResourceDefinitions, "", name);
  if (crd?.metadata.finalizers?.includes(CLEANUP_FINALIZER) !== true) return true;
  const progress = "CustomResource deletion is in progress";
  yield* note(server, name, { status: "True", reason: "InstanceDeletionInProgress", message: progress });
  if (!(yield* empty(server, name))) {
    const message = "could not confirm zero CustomResources remaining: timed out waiting for the condition";
    yield* note(server, name, { status: "True", reason: "InstanceDeletionCheck", message });
    return false;
  }
  return yield* changeStatus(server, name, (existing) => {
    const finalizers = (existing.metadata.finalizers ?? []).filter((f) => f !== CLEANUP_FINALIZER);
    const done = { status: "False", reason: "InstanceDeletionCompleted", message: "removed all instances" };
    const next = withTermination(existing, done, server.process.wallTime);
    return { ...next, metadata: { ...next.metadata, finalizers } };
  });
}

function* note(server: Server, name: string, verdict: Omit<Condition, "type">): Task {
  yield* changeStatus(server, name, (crd) => withTermination(crd, verdict, server.process.wallTime));
}

/** Returns true once all of a CRD's objects are deleted. */
function* empty(server: Server, name: string): Task<boolean> {
  const [def] = server.served.ofDefinition(name);
  if (def === undefined) return true;
  const { hub = def } = def.conversion ?? {};
  const cache = server.caches.of(def);
  for (const object of [...cache.all()]) {
    const { namespace = "", name: own = "" } = object.metadata;
    yield* deleteObject(server, { ...ownScope(server, def, "delete", namespace, own), hub }, {});
  }
  const until = server.kernel.now + CLEANUP_TIMEOUT;
  while (cache.size > 0) {
    if (server.kernel.now >= until) return false;
    yield POLL;
  }
  return true;
}
