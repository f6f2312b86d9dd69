/** Lists the fields in which two versions of a manifest differ. */
import type { FieldChange } from "../../../shared/contracts/slide-objects";
import { deepEqual } from "../../../shared/data/deep-equal";
import { own } from "../../../shared/data/own";
import { isRecord, listIn } from "../../../shared/data/record";

/** @param stored the later version with its defaults, since a field that gets its default value leaves the manifest */
export function fieldChanges(
  before: unknown,
  after: unknown,
  stored: unknown,
  path = "",
): readonly FieldChange[] {
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return after.flatMap((item, i) => fieldChanges(before[i], item, listIn(stored)[i], `${path}[${i}]`));
  if (isRecord(before) && isRecord(after))
    return Object.keys({ ...before, ...after }).flatMap((key) => {
      const member = isRecord(stored) ? own(stored, key) : undefined;
      return fieldChanges(own(before, key), own(after, key), member, path === "" ? key : `${path}.${key}`);
    });
  const value = after ?? stored;
  return deepEqual(before, value)
    ? []
    : [{ path, value: value === undefined ? null : JSON.stringify(value) }];
}
