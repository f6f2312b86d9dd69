import { isRecord } from "./record";

/** True if `actual` has all fields and items of `wanted`. Defaults and admission add further ones. */
export function includes(actual: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted))
    return Array.isArray(actual) && wanted.every((item) => actual.some((other) => includes(other, item)));
  if (!isRecord(wanted)) return actual === wanted;
  return isRecord(actual) && Object.entries(wanted).every(([key, value]) => includes(actual[key], value));
}
