/** Decides whether a missing object is declared, an assumption, or a failure. */
import type { Fields } from "../../../engine/twin/reading/objects";
import type { Assumption } from "../assumptions";
import type { StartupFailure } from "../evaluation/readiness";
import { isExternal } from "../input/external";
import { idOf } from "../input/manifests";
import type { TryOptions } from "../input/options";
import { SETTINGS_FILE } from "../input/settings";
import { mistypedName, suggestedName } from "./similar-names";

export type MissingPolicy = Partial<Pick<TryOptions, "external" | "strict">>;

interface MissingObject {
  readonly object: Fields;
  readonly title: string;
  /** Ids of the workloads that refer to the missing object. */
  readonly workloads: readonly string[];
}

interface Resolution {
  readonly placeholder?: Fields;
  readonly assumptions?: readonly Assumption[];
  readonly failures?: readonly StartupFailure[];
}

/** Only pods depend on these kinds. The others always get a placeholder, so that the manifests can be applied. */
const POD_INPUTS: ReadonlySet<unknown> = new Set(["ConfigMap", "Secret", "ServiceAccount"]);

export function resolveMissing(
  { object, title, workloads }: MissingObject,
  manifests: readonly Fields[],
  existing: readonly Fields[],
  { external = [], strict = false }: MissingPolicy,
): Resolution {
  const id = idOf(object);
  if (isExternal(id, external)) return { placeholder: object };
  const isPodInput = POD_INPUTS.has(object["kind"]);
  const mistyped = isPodInput ? mistypedName(id, manifests) : undefined;
  const similar = mistyped ?? suggestedName(id, [...manifests, ...existing]);
  const hint = similar === undefined ? "" : ` (did you mean ${similar}?)`;
  if (strict || mistyped !== undefined) {
    const reasons = [
      `${title} is not in the manifests${hint}.`,
      `If it exists elsewhere, list ${title.replace(" ", "/")} under external: in ${SETTINGS_FILE}.`,
    ];
    return {
      ...(!isPodInput && { placeholder: object }),
      failures: (workloads.length > 0 ? workloads : [id]).map((failed) => ({ id: failed, reasons })),
    };
  }
  const detail = object["kind"] === "StorageClass" ? ", with disks that every zone can attach" : "";
  const message = `${title} is assumed to exist${detail}${hint}.`;
  const assumption: Assumption = { kind: "generated-object", subject: title, message };
  return {
    placeholder: object,
    assumptions:
      workloads.length > 0 ? workloads.map((workload) => ({ ...assumption, workload })) : [assumption],
  };
}

/** One failure for each object, with all of its reasons. */
export const mergeFailures = (failures: readonly StartupFailure[]): readonly StartupFailure[] =>
  [...Map.groupBy(failures, ({ id }) => id)].map(([id, group]) => ({
    ...group.find(({ check }) => check !== undefined),
    id,
    reasons: group.flatMap(({ reasons }) => reasons),
    sensitive: group.flatMap(({ sensitive = [] }) => sensitive),
  }));
