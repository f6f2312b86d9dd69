/**
 * JSON merge patch (RFC 7396), copying only what changes.
 */
import { isRecord } from "./record";

/** `target` with the patch applied; the same reference if the patch changes nothing. */
export function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return patch;
  const base = isRecord(target) ? target : {};
  let result: Record<string, unknown> | undefined = base === target ? undefined : {};
  for (const key of Object.keys(patch)) {
    const change = patch[key];
    // Assigning to `__proto__` would change the prototype instead of adding a property.
    if (change === undefined || key === "__proto__") continue;
    if (change === null) {
      if (!Object.hasOwn(result ?? base, key)) continue;
      result ??= Object.assign({}, base);
      delete result[key];
      continue;
    }
    const before = base[key];
    const after = applyMergePatch(before, change);
    if (after === before && Object.hasOwn(base, key)) continue;
    result ??= Object.assign({}, base);
    result[key] = after;
  }
  return result ?? target;
}

/** Returns the patch from `original` to `modified`, or `{}` if they are equal. */
export function createMergePatch(
  original: Readonly<Record<string, unknown>>,
  modified: Readonly<Record<string, unknown>>,
  isEqual: (a: unknown, b: unknown) => boolean,
): Record<string, unknown> {
  const changes: (readonly [string, unknown])[] = [];
  for (const [key, after] of Object.entries(modified)) {
    const before = original[key];
    if (!Object.hasOwn(original, key)) changes.push([key, after]);
    else if (isRecord(before) && isRecord(after)) {
      const inner = before === after ? {} : createMergePatch(before, after, isEqual);
      if (Object.keys(inner).length > 0) changes.push([key, inner]);
    } else if (!isEqual(before, after)) changes.push([key, after]);
  }
  for (const key of Object.keys(original)) if (!Object.hasOwn(modified, key)) changes.push([key, null]);
  return Object.fromEntries(changes);
}
