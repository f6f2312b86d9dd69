/** Kyverno patterns: an object's required shape, with anchors for optional parts. */
import { compareQuantities, parseGoDuration, quantityProblem } from "../kit/api";
import { matchesWildcards, isRecord, listIn, own, parseWildcards } from "../kit/shared";

/** The location of a pattern mismatch. `skips` means that the rule does not apply. */
export interface Mismatch {
  readonly path: string;
  readonly skips: boolean;
}

export interface Anchor {
  /**
   * The anchor type: `(` conditional, `<(` global, `=(` equality, `^(` existence, `X(` negation, or `+(` add if absent.
   */
  readonly sign: string;
  readonly key: string;
}

export function anchorOf(key: string): Anchor {
  const [, sign, name] = /^([<=^X+]?\()(.+)\)$/.exec(key) ?? [];
  return { sign: sign ?? "", key: name ?? key };
}

/** Whether a value matches a pattern such as `!x`, `>=1Gi`, `a* | b?` or `1-5`. */
export function isLike(value: unknown, pattern: unknown): boolean {
  if (typeof pattern !== "string")
    return value === pattern || (pattern === null && !value) || String(value) === String(pattern);
  if (value === pattern) return true;
  return pattern.split("|").some((either) => either.split("&").every((one) => isOne(value, one.trim())));
}

const RANGE = /^(?<low>[\d.]+\w*)(?<not>!?)-(?<high>[\d.]+\w*)$/;

function isOne(value: unknown, pattern: string): boolean {
  const { low, not, high } = RANGE.exec(pattern)?.groups ?? {};
  if (low !== undefined) return (isOne(value, `>=${low}`) && isOne(value, `<=${high}`)) === (not === "");
  const [, sign = "", wanted = ""] = /^(>=|<=|>|<|!)?\s*(.*)$/s.exec(pattern) ?? [];
  const order = compared(value, wanted);
  if (order !== undefined) {
    if (order === 0) return sign === "" || sign.endsWith("=");
    return sign === "!" || (sign.startsWith(">") && order > 0) || (sign.startsWith("<") && order < 0);
  }
  if (!["string", "number", "boolean"].includes(typeof value) || (sign !== "" && sign !== "!")) return false;
  return matchesWildcards(String(value), parseWildcards(wanted, "*?")) === (sign === "");
}

/** Compares two durations or quantities. Returns undefined for other values. */
function compared(value: unknown, wanted: string): number | undefined {
  const given =
    value === undefined || value === null ? "0" : typeof value === "number" ? String(value) : value;
  if (typeof given !== "string") return undefined;
  const [a, b] = [given, wanted].map(parseGoDuration);
  if (a !== undefined && b !== undefined && /[a-z]/.test(wanted)) return a - b;
  if (quantityProblem(given) !== undefined || quantityProblem(wanted) !== undefined) return undefined;
  return compareQuantities(given, wanted);
}

/** Returns undefined if the object matches the pattern. */
export function mismatch(object: unknown, pattern: unknown, path = "/"): Mismatch | undefined {
  const wrong = { path, skips: false };
  if (isRecord(pattern)) return isRecord(object) ? mapMismatch(object, pattern, path) : wrong;
  if (Array.isArray(pattern))
    return Array.isArray(object) ? listMismatch(object, listIn(pattern), path) : wrong;
  const values = Array.isArray(object) ? listIn(object) : [object];
  return values.every((value) => isLike(value, pattern)) ? undefined : wrong;
}

type Values = Readonly<Record<string, unknown>>;

function mapMismatch(object: Values, pattern: Values, path: string): Mismatch | undefined {
  const entries = Object.entries(pattern).map(([key, wanted]) => ({ ...anchorOf(key), wanted }));
  const rest = entries.filter(({ sign }) => sign === "");
  for (const { sign, key, wanted } of entries.filter((one) => one.sign !== "")) {
    const at = `${path}${key}/`;
    const value = own(object, key);
    if (sign === "X(" && value !== undefined) return { path: at, skips: false };
    if (value === undefined) {
      if (sign === "(") return { path: at, skips: true };
      continue;
    }
    const found = sign === "^(" ? noneLike(value, wanted, at) : mismatch(value, wanted, at);
    if (found !== undefined) return sign === "(" || sign === "<(" ? { path: at, skips: true } : found;
  }
  for (const { key, wanted } of rest) {
    const names = key.includes("*")
      ? Object.keys(object).filter((name) => matchesWildcards(name, parseWildcards(key, "*?")))
      : [key];
    for (const name of names.length === 0 ? [key] : names) {
      const value = own(object, name);
      if (wanted === "*" && value !== undefined && value !== null) continue;
      const found = wanted === "*" ? { path, skips: false } : mismatch(value, wanted, `${path}${name}/`);
      if (found !== undefined) return found;
    }
  }
  return undefined;
}

/** Each pattern must match at least one list item. */
function noneLike(value: unknown, wanted: unknown, path: string): Mismatch | undefined {
  const isThere = listIn(wanted).every((one) =>
    listIn(value).some((item) => mismatch(item, one, path) === undefined),
  );
  return isThere ? undefined : { path, skips: false };
}

function listMismatch(
  items: unknown,
  [first, ...others]: readonly unknown[],
  path: string,
): Mismatch | undefined {
  if (!isRecord(first)) {
    for (const wanted of [first, ...others]) {
      const found = mismatch(items, wanted, path);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  const found = listIn(items).map((item, i) => mismatch(item, first, `${path}${i}/`));
  const wrong = found.find((one) => one?.skips === false);
  if (wrong !== undefined) return wrong;
  return found.length > 0 && found.every((one) => one !== undefined) ? { path, skips: true } : undefined;
}

/** Applies `mutate.patchStrategicMerge`. Returns undefined if the patch's conditions do not match. */
export function merged(object: unknown, patch: unknown): unknown {
  if (isRecord(patch)) return mergedMap(isRecord(object) ? object : {}, patch);
  if (!Array.isArray(patch)) return patch;
  const items = [...listIn(object)];
  for (const one of listIn(patch)) {
    const keys = isRecord(one) ? Object.keys(one).map(anchorOf) : [];
    if (keys.some(({ sign }) => sign === "(")) {
      for (const [i, item] of items.entries()) items[i] = merged(item, one) ?? item;
      continue;
    }
    const name = isRecord(one) ? one["name"] : undefined;
    const at = items.findIndex((item) =>
      name === undefined ? item === one : isRecord(item) && item["name"] === name,
    );
    if (at < 0) items.push(merged(undefined, one));
    else items[at] = merged(items[at], one);
  }
  return items;
}

function mergedMap(object: Values, patch: Values): unknown {
  const entries = Object.entries(patch).map(([key, wanted]) => ({ ...anchorOf(key), wanted }));
  for (const { sign, key, wanted } of entries)
    if (
      (sign === "(" || sign === "<(") &&
      (own(object, key) === undefined || mismatch(own(object, key), wanted) !== undefined)
    )
      return undefined;
  const changed: Record<string, unknown> = { ...object };
  for (const { sign, key, wanted } of entries) {
    if (sign === "(" || sign === "<(" || (sign === "+(" && own(object, key) !== undefined)) continue;
    if (wanted === null) delete changed[key];
    else changed[key] = merged(own(object, key), wanted) ?? own(object, key);
    if (changed[key] === undefined) delete changed[key];
  }
  return changed;
}
