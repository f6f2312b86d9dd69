/**
 * Merges a configuration into an object (structured-merge-diff `typed/merge.go`). Fields in the configuration win
 * and all others are kept. Unchanged values keep their identity.
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import type { ListShape, Shape } from "../schema/shape";
import { granularityOf, memberShape, type Granularity } from "./always";
import { itemElement } from "./compare";

export function merge(current: unknown, config: unknown, shape: Shape | undefined): unknown {
  if (config === undefined || config === null || current === config) return current;
  if (current === undefined || current === null) return config;
  const how = granularityOf(shape, current, config);
  if (how.as === "leaf") return deepEqual(current, config) ? current : config;
  if (how.as === "list") return mergeLists(current as unknown[], config as unknown[], how.shape);
  return mergeMembers(current as Members, config as Members, how);
}

type Members = Readonly<Record<string, unknown>>;

function mergeMembers(
  current: Members,
  config: Members,
  how: Granularity & { as: "struct" | "map" },
): Members {
  let made: Record<string, unknown> | undefined;
  for (const name of Object.keys(config)) {
    const before = Object.hasOwn(current, name) ? current[name] : undefined;
    const after = merge(before, config[name], memberShape(how, name));
    if (after === before) continue;
    made ??= Object.assign({}, current);
    made[name] = after;
  }
  return made ?? current;
}

/** A list's items, indexed by path element. */
interface Indexed {
  readonly elements: readonly string[];
  readonly items: readonly unknown[];
  readonly byElement: ReadonlyMap<string, unknown>;
}

function indexed(list: readonly unknown[], shape: ListShape): Indexed {
  const elements = list.map((item) => itemElement(item, shape) ?? "");
  const byElement = new Map<string, unknown>();
  for (const [i, element] of elements.entries()) byElement.set(element, list[i]);
  return { elements, items: list, byElement };
}

/** Merges two lists, preserving the configuration's order and otherwise the live list's (`visitListItems`). */
function mergeLists(
  current: readonly unknown[],
  config: readonly unknown[],
  shape: ListShape,
): readonly unknown[] {
  const left = indexed(current, shape);
  const right = indexed(config, shape);
  const shared = right.elements.filter((element) => left.byElement.has(element));
  const merged = new Set<string>();
  const out: unknown[] = [];
  const take = (element: string): void => {
    merged.add(element);
    out.push(merge(left.byElement.get(element), right.byElement.get(element), shape.list));
  };
  let next = 0;
  let l = 0;
  let r = 0;
  while (l < left.elements.length || r < right.elements.length) {
    const ours = left.elements[l];
    const theirs = right.elements[r];
    if (ours !== undefined && theirs !== undefined) {
      if (ours === theirs) {
        take(ours);
        l++;
        r++;
        next++;
        continue;
      }
      // The item is in both lists, but is not next in the configuration's order.
      if (right.byElement.has(ours) && next < shared.length && shared[next] !== ours) {
        l++;
        continue;
      }
    }
    if (ours !== undefined) {
      if (!right.byElement.has(ours)) {
        out.push(left.items[l]);
        l++;
        continue;
      }
      if (merged.has(ours)) {
        l++;
        continue;
      }
    }
    if (theirs === undefined) {
      l++;
      continue;
    }
    take(theirs);
    if (shared[next] === theirs) next++;
    r++;
  }
  const same = out.length === current.length && out.every((item, i) => item === current[i]);
  return same ? current : out;
}
