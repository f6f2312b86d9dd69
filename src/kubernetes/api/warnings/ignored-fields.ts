import { compareText } from "../../../shared/text/compare";
import { isRecord } from "../../../shared/data/record";
import { IGNORED_API_FIELDS } from "../../../shared/kubernetes/ignored-fields";
import type { Shape } from "../schema/shape";
import { shapeOf } from "../schema/shapes";
import type { ApiObject } from "../types";

type Holders = readonly Readonly<Record<string, unknown>>[];

/** Caches whether a shape can contain an ignored field. */
const leads = new Map<Shape, boolean>();

function canHave(shape: Shape): boolean {
  if (typeof shape === "string") return false;
  if ("list" in shape) return canHave(shape.list);
  if ("map" in shape) return canHave(shape.map);
  const known = leads.get(shape);
  if (known !== undefined) return known;
  // Guard against recursive types.
  leads.set(shape, false);
  const can = Object.hasOwn(IGNORED_API_FIELDS, shape.struct) || Object.values(shape.fields).some(canHave);
  leads.set(shape, can);
  return can;
}

/** Finds the first occurrence of each ignored field. */
function find(
  value: unknown,
  shape: Shape,
  path: string,
  holders: Holders,
  found: Map<string, string>,
): void {
  if (typeof shape === "string" || !canHave(shape)) return;
  if ("list" in shape) {
    if (!Array.isArray(value)) return;
    for (const [i, item] of value.entries()) find(item, shape.list, `${path}[${i}]`, holders, found);
    return;
  }
  if (!isRecord(value)) return;
  if ("map" in shape) {
    for (const key in value) find(value[key], shape.map, `${path}[${key}]`, holders, found);
    return;
  }
  const within = [...holders, value];
  const fields = IGNORED_API_FIELDS[shape.struct];
  for (const key in value) {
    const isSet = fields?.[key]?.(value[key], within) === true;
    if (!isSet && typeof value[key] !== "object") continue;
    const at = path === "" ? key : `${path}.${key}`;
    if (isSet && !found.has(`${shape.struct}.${key}`)) found.set(`${shape.struct}.${key}`, at);
    const inner = shape.fields[key];
    if (inner !== undefined && key !== "status") find(value[key], inner, at, within, found);
  }
}

function fieldsOf(obj: ApiObject | undefined): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  const shape = obj && shapeOf(obj.apiVersion, obj.kind);
  if (shape !== undefined) find(obj, shape, "", [], found);
  return found;
}

/** Warns about newly set fields that the simulation ignores. */
export function ignoredFieldWarnings(obj: ApiObject, prev: ApiObject | undefined): string[] {
  const found = fieldsOf(obj);
  if (found.size === 0) return [];
  const before = fieldsOf(prev);
  const fresh = [...found].filter(([name]) => !before.has(name)).map(([, path]) => path);
  // Sort, so that the warning does not depend on the input's field order.
  const named = fresh.toSorted(compareText).join(", ");
  return named === "" ? [] : [`nothing in the simulation acts on ${named}`];
}
