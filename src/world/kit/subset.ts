import { deepEqual } from "./api";
import { isRecord, listIn } from "./shared";

/** True if `object` contains all of `subset`. Extra fields, such as defaults, are ignored. */
export function hasSubset(object: unknown, subset: unknown): boolean {
  if (Array.isArray(subset)) {
    const items = listIn(object);
    return items.length === subset.length && listIn(subset).every((one, i) => hasSubset(items[i], one));
  }
  if (!isRecord(subset)) return deepEqual(object, subset);
  return isRecord(object) && Object.entries(subset).every(([key, value]) => hasSubset(object[key], value));
}
