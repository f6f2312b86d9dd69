/** Builds the kubectl command for an edit: a dedicated subcommand if there is one, or else `kubectl patch`. */
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { applyMergePatch } from "../../../../../shared/data/merge-patch";
import { createMergePatch } from "../../../../../shared/data/create-merge-patch";
import { own } from "../../../../../shared/data/own";
import { isRecord, listIn } from "../../../../../shared/data/record";
import { ROLLOUT_KINDS } from "../../../../../shared/kubernetes/kubectl-rollout";
import type { MergeSchema } from "../../../../../shared/kubernetes/merge-schema";
import { createStrategicPatch } from "../../../../../shared/kubernetes/strategic-patch";
import { isPlain, kubectlLine, manifestLine, resourceArg } from "./kubectl-line";
import { getAt, setAt, textAt } from "./object-path";

type Words = readonly string[];

const VERSION = "metadata.resourceVersion";

/** Omitted like `resourceVersion`, so that a recorded line also applies in a replay by another build. */
const RUN_SPECIFIC = ["metadata.uid", "metadata.managedFields"];

const mergedBy = (mergeKey: string, list: MergeSchema = {}): MergeSchema => ({ list, merge: true, mergeKey });

/** The merge keys of the pod spec's lists that a form changes. Its other lists are replaced as a whole. */
const POD_SCHEMA: MergeSchema = {
  fields: {
    containers: mergedBy("name", { fields: { env: mergedBy("name") } }),
    topologySpreadConstraints: mergedBy("topologyKey"),
  },
};
const WORKLOAD_SCHEMA: MergeSchema = {
  fields: { spec: { fields: { template: { fields: { spec: POD_SCHEMA } } } } },
};

const membersOf = (value: unknown): Readonly<Record<string, unknown>> => (isRecord(value) ? value : {});

const mergePatch = (before: unknown, after: unknown): object =>
  createMergePatch(membersOf(before), membersOf(after), deepEqual);

function workloadPatch(before: unknown, after: unknown): object {
  const envOf = (object: unknown): readonly unknown[] =>
    listIn(getAt(object, "spec.template.spec.containers")).map((container) => getAt(container, "env"));
  return createStrategicPatch(membersOf(before), membersOf(after), WORKLOAD_SCHEMA, {
    changes: true,
    deletions: true,
    // New items would otherwise come first, and a variable can refer only to those before it.
    order: !deepEqual(envOf(before), envOf(after)),
    isEqual: deepEqual,
    textOf: (value) => JSON.stringify(value),
    fail: (message) => new Error(message),
  });
}

const entriesOf = (value: unknown): readonly (readonly [string, unknown])[] =>
  Object.entries(membersOf(value));

/** The value at `path`, if the patch changes nothing else. */
function soleChange(patch: unknown, path: string): unknown {
  return path
    .split(".")
    .reduce(
      (member, key) => (entriesOf(member).length === 1 && isRecord(member) ? own(member, key) : undefined),
      patch,
    );
}

/** `KEY=VALUE` for each entry, and `KEY-` for a removed one; undefined if kubectl could misread any. */
function assignments(changes: unknown): Words | undefined {
  const entries = entriesOf(changes);
  const isSafe = entries.every(
    ([key, value]) => isPlain(key) && (value === null || (typeof value === "string" && isPlain(value))),
  );
  return isSafe && entries.length > 0
    ? entries.map(([key, value]) => (typeof value === "string" ? `${key}=${value}` : `${key}-`))
    : undefined;
}

function containerCommand(target: string, patch: unknown): Words | undefined {
  const [container, ...others] = listIn(soleChange(patch, "spec.template.spec.containers"));
  if (!isRecord(container) || others.length > 0) return undefined;
  const { name, ...changes } = container;
  const image = soleChange(changes, "image");
  if (typeof image === "string")
    return isPlain(image) ? ["set", "image", target, `${String(name)}=${image}`] : undefined;
  const flags = entriesOf(soleChange(changes, "resources")).map(([list, amounts]) => {
    // `kubectl set resources` cannot remove a request or limit.
    const words = entriesOf(amounts).some(([, amount]) => amount === null) ? undefined : assignments(amounts);
    return words ? `--${list}=${words.join(",")}` : "";
  });
  return flags.length > 0 && flags.every(Boolean)
    ? ["set", "resources", target, `--containers=${String(name)}`, ...flags]
    : undefined;
}

/** Unlike a patch of the list, `kubectl taint` keeps the taints that the node controller has added meanwhile. */
function taintCommand(before: unknown, after: unknown): Words | undefined {
  const [old, now] = [listIn(getAt(before, "spec.taints")), listIn(getAt(after, "spec.taints"))];
  const idOf = (taint: unknown): string => `${textAt(taint, "key")}:${textAt(taint, "effect")}`;
  const added = now.filter((taint) => !old.some((other) => deepEqual(taint, other)));
  const removed = old.filter((taint) => !now.some((other) => idOf(other) === idOf(taint)));
  const partsOf = (taint: unknown): Words =>
    [textAt(taint, "key"), textAt(taint, "value")].filter((part, i) => i === 0 || part !== "");
  const isSafe = added.flatMap(partsOf).every((part) => isPlain(part) && !part.includes(":"));
  if (!isSafe || added.length + removed.length === 0) return undefined;
  return [
    "taint",
    "node",
    textAt(before, "metadata.name"),
    ...added.map((taint) => `${partsOf(taint).join("=")}:${textAt(taint, "effect")}`),
    ...removed.map((taint) => `${idOf(taint)}-`),
    ...(added.some((taint) => old.some((other) => idOf(other) === idOf(taint))) ? ["--overwrite"] : []),
  ];
}

function dedicatedCommand(before: unknown, after: unknown, patch: unknown): Words | undefined {
  const target = resourceArg(before);
  const labels = assignments(soleChange(patch, "metadata.labels"));
  if (labels) return ["label", target, ...labels, "--overwrite"];
  if (soleChange(patch, "spec.taints") !== undefined) return taintCommand(before, after);
  const replicas = soleChange(patch, "spec.replicas");
  if (typeof replicas === "number" && replicas >= 0) return ["scale", target, `--replicas=${replicas}`];
  return containerCommand(target, patch);
}

/** True if the patch replaces a list that has changed since `before`. */
function overwrites(patch: unknown, before: unknown, live: unknown): boolean {
  if (!isRecord(patch))
    return [patch, before].some((value) => Array.isArray(value)) && !deepEqual(before, live);
  const member = (object: unknown, key: string): unknown => (isRecord(object) ? own(object, key) : undefined);
  return Object.keys(patch).some((key) => overwrites(patch[key], member(before, key), member(live, key)));
}

/**
 * Includes `resourceVersion` if the patch would overwrite a concurrent change, so that the API server reports a
 * conflict.
 */
function patchCommand(before: unknown, patch: unknown, isStrategic: boolean, live: unknown): Words {
  const body =
    live && overwrites(patch, before, live) ? setAt(patch, VERSION, getAt(before, VERSION)) : patch;
  return ["patch", resourceArg(before), ...(isStrategic ? [] : ["--type=merge"]), "-p", JSON.stringify(body)];
}

/** The command for a form's edit; "" if nothing has changed. `live` is the stored object, which may be newer. */
export function editLine(before: unknown, after: unknown, live?: unknown): string {
  const isStrategic = ROLLOUT_KINDS.has(textAt(before, "kind"));
  const patch = (isStrategic ? workloadPatch : mergePatch)(before, after);
  if (entriesOf(patch).length === 0) return "";
  return kubectlLine(
    before,
    dedicatedCommand(before, after, patch) ?? patchCommand(before, patch, isStrategic, live),
  );
}

/**
 * Like `editLine`, for a YAML edit. Uses `kubectl replace`, which rejects unknown fields, unlike `kubectl patch`. The
 * edit is merged into the stored object, unless that would overwrite a concurrent change: then the old
 * `resourceVersion` makes the API server report a conflict.
 */
export function yamlEditLine(before: unknown, after: unknown, live?: unknown): string {
  const patch = mergePatch(before, after);
  if (entriesOf(patch).length === 0) return "";
  if (!live || overwrites(patch, before, live))
    return manifestLine("replace", setAt(applyMergePatch(before, patch), VERSION, getAt(before, VERSION)));
  const base = RUN_SPECIFIC.reduce<unknown>((object, path) => setAt(object, path, undefined), live);
  return manifestLine("replace", setAt(applyMergePatch(base, patch), VERSION, undefined));
}
