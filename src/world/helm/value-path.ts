/** Writes and follows paths into values, such as `image.tag` and `ports[0].name`. */
import { isGoMap } from "../kit/api";
import { own, type ValuePath } from "../kit/shared";

export const pathText = (path: ValuePath): string =>
  path
    .map((key, i) =>
      typeof key === "number" ? `[${key}]` : (i === 0 ? "" : ".") + key.replace(/[.[\]\\]/g, "\\$&"),
    )
    .join("");

export function memberOf(of: unknown, key: string | number): unknown {
  if (typeof key === "number") return Array.isArray(of) ? of[key] : undefined;
  return isGoMap(of) ? own(of, key) : undefined;
}

export const valueAt = (values: unknown, path: ValuePath): unknown => path.reduce(memberOf, values);

/** The items of a list or the entries of a map. Other values have none. */
export function membersIn(of: unknown): readonly (readonly [key: string | number, value: unknown])[] {
  if (Array.isArray(of)) return [...of.entries()];
  return isGoMap(of) ? Object.entries(of) : [];
}
