/** Creates, updates, deletes and waits for a release's objects, and runs its hooks. */
import type { Task } from "../kit/kernel";
import {
  fail,
  Failure,
  pathOf,
  rolledOutKind,
  rolloutState,
  waitForObject,
  type AnyObject,
  type Context,
  type Info,
  type Rolling,
} from "../kit/kubectl";
import { isRecord, textIn } from "../kit/shared";
import { deadlineOf } from "./flags";
import type { Hook, Manifest } from "./manifests";

const APPLY = "application/apply-patch+yaml";
const NAME = "meta.helm.sh/release-name";
const NAMESPACE = "meta.helm.sh/release-namespace";
const MANAGED = "app.kubernetes.io/managed-by";

export function* infosOf(context: Context, manifests: readonly Manifest[]): Task<Info[]> {
  const found: Info[] = [];
  for (const { object, path } of manifests) {
    const mapping = yield* context.mapper.forKind(object.apiVersion ?? "", object.kind ?? "");
    const namespace = mapping.namespaced ? (object.metadata?.namespace ?? context.namespace) : "";
    found.push({ mapping, namespace, name: object.metadata?.name ?? "", object, source: path });
  }
  return found;
}

export function* look(context: Context, { mapping, namespace, name }: Info): Task<AnyObject | undefined> {
  const found = yield* context.rest.attempt<AnyObject>("GET", pathOf(mapping, namespace, name));
  if (!(found instanceof Failure)) return found;
  if (found.status?.reason === "NotFound") return undefined;
  throw found;
}

/** @throws Failure if an existing object does not belong to the release */
export function* checkOwners(context: Context, infos: readonly Info[], release: string, what: string): Task {
  for (const info of infos) {
    const live = yield* look(context, info);
    if (live === undefined) continue;
    const { labels = {}, annotations = {} } = live.metadata ?? {};
    const wrong = [
      mismatch("label", labels, MANAGED, "Helm"),
      mismatch("annotation", annotations, NAME, release),
      mismatch("annotation", annotations, NAMESPACE, context.namespace),
    ].filter((one) => one !== "");
    if (wrong.length === 0) continue;
    throw fail(
      `unable to continue with ${what}: ${info.mapping.kind} "${info.name}" in namespace "${info.namespace}" ` +
        "exists and cannot be imported into the current release: invalid ownership metadata; " +
        wrong.join("; "),
    );
  }
}

function mismatch(what: string, marks: Readonly<Record<string, string>>, key: string, value: string): string {
  if (marks[key] === value) return "";
  const found = marks[key] === undefined ? "missing key" : "key";
  const is =
    marks[key] === undefined
      ? `must be set to "${value}"`
      : `must equal "${value}": current value is "${marks[key]}"`;
  return `${what} validation error: ${found} "${key}": ${is}`;
}

/** Applies the chart's objects. */
export function* applyAll(context: Context, infos: readonly Info[], release: string, force: boolean): Task {
  for (const { mapping, namespace, name, object } of infos) {
    const metadata = object?.metadata ?? {};
    const body = {
      ...object,
      metadata: {
        ...metadata,
        ...(mapping.namespaced ? { namespace } : {}),
        labels: { ...metadata.labels, [MANAGED]: "Helm" },
        annotations: { ...metadata.annotations, [NAME]: release, [NAMESPACE]: context.namespace },
      },
    };
    const path = pathOf(mapping, namespace, name);
    const query = { fieldManager: "helm", force: String(force) };
    const done = yield* context.rest.attempt("PATCH", path, { body, query, contentType: APPLY });
    if (!(done instanceof Failure)) continue;
    if (!isWithItself(done)) throw done;
    const forced = { ...query, force: "true" };
    yield* context.rest.call("PATCH", path, { body, query: forced, contentType: APPLY });
  }
}

/** Detects conflicts with Helm's own field manager, which can be forced. Helm 3 did not use server-side apply. */
function isWithItself({ status }: Failure): boolean {
  const causes = status?.details?.causes ?? [];
  return (
    causes.length > 0 && causes.every(({ message }) => message?.startsWith('conflict with "helm" using'))
  );
}

/** Deletes objects in reverse install order, except those marked to be kept. @returns the kept objects */
export function* removeAll(context: Context, infos: readonly Info[]): Task<readonly Info[]> {
  const kept = infos.filter(
    ({ object }) => object?.metadata?.annotations?.["helm.sh/resource-policy"] === "keep",
  );
  for (const info of infos.filter((one) => !kept.includes(one)).toReversed()) yield* remove(context, info);
  return kept;
}

export function* remove(context: Context, { mapping, namespace, name }: Info): Task {
  const body = { propagationPolicy: "Background" };
  const gone = yield* context.rest.attempt("DELETE", pathOf(mapping, namespace, name), { body });
  if (gone instanceof Failure && gone.status?.reason !== "NotFound") throw gone;
}

const statusOf = (object: AnyObject | undefined): Readonly<Record<string, unknown>> =>
  isRecord(object?.["status"]) ? object["status"] : {};

/** Whether an object's condition is True. */
export function holds(object: AnyObject | undefined, type: string): boolean {
  const { conditions } = statusOf(object);
  if (!Array.isArray(conditions)) return false;
  return conditions.some((one) => isRecord(one) && one["type"] === type && one["status"] === "True");
}

/** Whether a Job or pod has completed. Other kinds are complete once they exist. @throws Failure if it failed */
function isOver(kind: string, name: string, object: AnyObject | undefined): boolean {
  const { phase } = statusOf(object);
  if (kind === "Job" && holds(object, "Failed")) throw fail(`job ${name} failed`);
  if (kind === "Pod" && phase === "Failed") throw fail(`pod ${name} failed`);
  if (kind === "Job") return holds(object, "Complete");
  return kind !== "Pod" || phase === "Succeeded";
}

const isThere = (object: AnyObject | undefined): object is Rolling => object !== undefined;

/** When `--wait` takes an object without a rollout for ready. */
const READY: ReadonlyMap<string, (object: AnyObject | undefined) => boolean> = new Map([
  ["Pod", (pod) => holds(pod, "Ready") || ["Succeeded", "Failed"].includes(textIn(statusOf(pod), "phase"))],
  ["PersistentVolumeClaim", (claim) => statusOf(claim)["phase"] === "Bound"],
]);

export function* waitForAll(context: Context, infos: readonly Info[]): Task {
  const deadline = deadlineOf(context);
  for (const info of infos) {
    const isReady = READY.get(info.mapping.kind);
    if (isReady !== undefined) yield* waitForObject(context, info, deadline, isReady);
    const kind = rolledOutKind(info);
    if (info.mapping.kind === "Job" && context.flags.bool("wait-for-jobs"))
      yield* waitForObject(context, info, deadline, (object) => isOver("Job", info.name, object));
    if (kind === undefined) continue;
    yield* waitForObject(context, info, deadline, (object) =>
      isThere(object) ? rolloutState(kind, object, 0).done : false,
    );
  }
}

/** Runs an event's hooks sequentially. @throws Failure if one fails */
export function* runHooks(context: Context, hooks: readonly Hook[], event: string): Task<readonly Hook[]> {
  const due = hooks.filter(({ events }) => events.includes(event)).sort((a, b) => a.weight - b.weight);
  for (const hook of due) {
    const [info] = yield* infosOf(context, [hook]);
    if (info === undefined) continue;
    if (hook.goes.includes("before-hook-creation")) {
      yield* remove(context, info);
      yield* waitForObject(context, info, deadlineOf(context), (object) => object === undefined);
    }
    const path = pathOf(info.mapping, info.namespace);
    yield* context.rest.call("POST", path, { body: hook.object, query: { fieldManager: "helm" } });
    try {
      yield* waitForObject(context, info, deadlineOf(context), (object) =>
        isOver(info.mapping.kind, info.name, object),
      );
    } catch (e) {
      if (e instanceof Failure && hook.goes.includes("hook-failed")) yield* remove(context, info);
      throw e;
    }
  }
  for (const hook of due)
    if (hook.goes.includes("hook-succeeded"))
      for (const info of yield* infosOf(context, [hook])) yield* remove(context, info);
  return due;
}
