/** `kubectl apply --prune --applyset`: the parent object records the applied kinds, and a label marks the members. */
import { compareText } from "../../../../shared/text/compare";
import { sha256 } from "../../../../shared/encoding/digests";
import { encodeBase64Url, utf8 } from "../../../../shared/encoding/base64";
import { KUBERNETES_VERSION } from "../../../../shared/kubernetes/version";
import type { Task } from "../../../../machine/kernel/task";
import { fail, Failure } from "../../cli/failure";
import type { Context } from "../../context";
import { itemsOf } from "../../resource/builder";
import { pathOf, type AnyObject, type Info } from "../../resource/info";
import type { ApplyOptions } from "./options";
import { pruneOne } from "./prune";

const PREFIX = "applyset.kubernetes.io/";
const KINDS = `${PREFIX}contains-group-kinds`;
const NAMESPACES = `${PREFIX}additional-namespaces`;

export interface ApplySet {
  readonly id: string;
  /** The parent before this apply. `object` is undefined if it did not exist. */
  readonly parent: Omit<Info, "object"> & { readonly object: AnyObject | undefined };
}

/** Loads the ApplySet named by `--applyset`. @throws Failure if the flags are incompatible with it */
export function* applySetOf(context: Context): Task<ApplySet | undefined> {
  const { flags, namespace, io } = context;
  const [name = "", type = "secrets"] = flags.string("applyset").split("/").toReversed();
  if (name === "") return undefined;
  if (io.env.get("KUBECTL_APPLYSET") !== "true") throw context.usage("unknown flag: --applyset");
  if (!flags.bool("prune")) throw fail("--applyset requires --prune");
  for (const other of ["all", "selector", "prune-allowlist"])
    if (flags.changed(other)) throw fail(`--${other} is incompatible with --applyset`);
  if (!context.config.isNamespaceExplicit)
    throw fail("namespace is required to use namespace-scoped ApplySet");
  const mapping = yield* context.resource(type);
  if (mapping.group !== "" || !["Secret", "ConfigMap"].includes(mapping.kind))
    throw fail(`resource "${mapping.resource}" is not permitted as an ApplySet parent`);
  const sum = sha256(utf8(`${name}.${namespace}.${mapping.kind}.`)).match(/../g) ?? [];
  const letters = encodeBase64Url(sum.map((pair) => Number.parseInt(pair, 16)));
  const id = `applyset-${letters}-v1`;
  const found = yield* context.rest.attempt<AnyObject>("GET", pathOf(mapping, namespace, name));
  if (found instanceof Failure && found.status?.reason !== "NotFound") throw found;
  const object = found instanceof Failure ? undefined : found;
  if (object !== undefined && object.metadata?.labels?.[`${PREFIX}id`] !== id)
    throw fail(
      `ApplySet parent object "${mapping.resource}./${name}" exists and does not have required label ${PREFIX}id`,
    );
  return { id, parent: { mapping, namespace, name, object, source: "" } };
}

export function asMember({ id }: ApplySet, info: Info): Info {
  const { metadata } = info.object ?? {};
  const labels = { ...metadata?.labels, [`${PREFIX}part-of`]: id };
  return { ...info, object: { ...info.object, metadata: { ...metadata, labels } } };
}

/** Returns the members' kinds and additional namespaces. `withOld` includes those already recorded on the parent. */
function reachOf(
  { parent }: ApplySet,
  infos: readonly Info[],
  withOld: boolean,
): readonly (readonly string[])[] {
  const kinds = infos.map(({ mapping: { kind, group } }) => (group === "" ? kind : `${kind}.${group}`));
  const namespaces = infos.map(({ namespace }) => namespace).filter((one) => one !== parent.namespace);
  return [
    [KINDS, ...kinds],
    [NAMESPACES, ...namespaces],
  ].map(([key = "", ...fresh]) => {
    const old = withOld ? (parent.object?.metadata?.annotations?.[key]?.split(",") ?? []) : [];
    return [...new Set([...old, ...fresh])].filter((one) => one !== "").sort(compareText);
  });
}

/**
 * Updates the parent. The update before the apply keeps the old entries, so that an interrupted run orphans no objects.
 */
export function* writeParent(
  context: Context,
  options: ApplyOptions,
  set: ApplySet,
  infos: readonly Info[],
  withOld: boolean,
): Task {
  if (options.dryRun === "client" || options.dryRun === "server") return;
  const { mapping, namespace, name } = set.parent;
  const [kinds = [], namespaces = []] = reachOf(set, infos, withOld);
  const annotations = {
    [`${PREFIX}tooling`]: `kubectl/${KUBERNETES_VERSION}`,
    [KINDS]: kinds.join(","),
    [NAMESPACES]: namespaces.join(","),
  };
  const metadata = { name, namespace, annotations, labels: { [`${PREFIX}id`]: set.id } };
  yield* context.rest.call("PATCH", pathOf(mapping, namespace, name), {
    body: { apiVersion: "v1", kind: mapping.kind, metadata },
    query: { fieldManager: "kubectl-applyset", force: "true" },
    contentType: "application/apply-patch+yaml",
  });
}

/** Deletes members that are no longer in the manifests. */
export function* pruneSet(
  context: Context,
  options: ApplyOptions,
  set: ApplySet,
  infos: readonly Info[],
): Task {
  const [kinds = [], namespaces = []] = reachOf(set, infos, true);
  for (const kind of kinds) {
    const mapping = yield* context.resource(kind);
    for (const namespace of mapping.namespaced ? [set.parent.namespace, ...namespaces] : [""]) {
      const labelSelector = `${PREFIX}part-of=${set.id}`;
      const list = yield* context.rest.get<AnyObject>(pathOf(mapping, namespace), { labelSelector });
      for (const object of itemsOf(list) ?? []) {
        const name = object.metadata?.name ?? "";
        const isKept = infos.some(
          (one) => one.mapping.kind === mapping.kind && one.namespace === namespace && one.name === name,
        );
        if (!isKept) yield* pruneOne(context, options, { mapping, namespace, name, object, source: "" });
      }
    }
  }
  yield* writeParent(context, options, set, infos, false);
}
