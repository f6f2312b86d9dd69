import { isRecord, listIn } from "../../shared/record";
import { deepEqual } from "./api";

/** Does an object have all that another one says? What it has beside that, defaults among it, does not matter. */
export function isSaid(object: unknown, said: unknown): boolean {
  if (Array.isArray(said)) {
    const items = listIn(object);
    return items.length === said.length && listIn(said).every((one, i) => isSaid(items[i], one));
  }
  if (!isRecord(said)) return deepEqual(object, said);
  return isRecord(object) && Object.entries(said).every(([key, value]) => isSaid(object[key], value));
}
