/** Computes the patch that turns one version of an object into another. */
import { own } from "../../../../shared/data/own";
import { isRecord, listIn, textIn } from "../../../../shared/data/record";

/** The merge keys of the pod spec's lists that a form changes. Its other lists are replaced as a whole. */
const MERGE_KEYS: Readonly<Record<string, string>> = {
  containers: "name",
  env: "name",
  topologySpreadConstraints: "topologyKey",
};

export const isSameJson = (a: unknown, b: unknown): boolean => patchOf(a, b, false) === undefined;

function mergedListPatch(before: readonly unknown[], after: readonly unknown[], key: string): unknown {
  const find = (list: readonly unknown[], item: unknown): unknown =>
    list.find((other) => textIn(other, key) === textIn(item, key));
  const changed = after.flatMap((item) => {
    const patch = patchOf(find(before, item), item, true);
    return isRecord(patch) ? [{ [key]: textIn(item, key), ...patch }] : [];
  });
  const removed = before.flatMap((item) =>
    find(after, item) ? [] : [{ [key]: textIn(item, key), $patch: "delete" }],
  );
  return changed.length + removed.length === 0 ? undefined : [...changed, ...removed];
}

/**
 * @param isStrategic a strategic merge patch of a workload, instead of a JSON merge patch
 * @returns undefined if nothing differs
 */
export function patchOf(before: unknown, after: unknown, isStrategic: boolean): unknown {
  if (Array.isArray(before) && Array.isArray(after))
    return before.length === after.length && before.every((item, i) => isSameJson(item, after[i]))
      ? undefined
      : after;
  if (!isRecord(before) || !isRecord(after))
    return (before ?? null) === (after ?? null) ? undefined : (after ?? null);
  const entries = [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((name) => {
    const [from, to] = [own(before, name), own(after, name)];
    const key = isStrategic && Array.isArray(from) && Array.isArray(to) ? own(MERGE_KEYS, name) : undefined;
    const patch = key ? mergedListPatch(listIn(from), listIn(to), key) : patchOf(from, to, isStrategic);
    if (patch === undefined) return [];
    // New items would otherwise come first, and a variable can refer only to those before it.
    const order =
      key && name === "env" ? listIn(to).map((item) => ({ [key]: textIn(item, key) })) : undefined;
    return [[name, patch] as const, ...(order ? [[`$setElementOrder/${name}`, order] as const] : [])];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
