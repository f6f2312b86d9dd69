import { deepEqual } from "./api";
import { isRecord, listIn } from "./shared";

/** Does an object have all that another one says? What it has beside that, defaults among it, does not matter. */
export function hasSubset(object: unknown, subset: unknown): boolean {
  if (Array.isArray(subset)) {
    const items = listIn(object);
    return items.length === subset.length && listIn(subset).every((one, i) => hasSubset(items[i], one));
  }
  if (!isRecord(subset)) return deepEqual(object, subset);
  return isRecord(object) && Object.entries(subset).every(([key, value]) => hasSubset(object[key], value));
}
