/** SemVer ordering and chart version ranges: `>=1.21-0`, `^1.2`, `~1.4 || 2.x`. */
import { isGoMap } from "../../kit/api";
import { compareText } from "../../kit/shared";

interface Version {
  readonly numbers: readonly [major: number, minor: number, patch: number];
  /** Number of components specified. */
  readonly given: number;
  readonly pre: string;
}

const FORM = /^v?(\d+|[xX*])(?:\.(\d+|[xX*]))?(?:\.(\d+|[xX*]))?(?:-([\w.-]+))?(?:\+[\w.-]+)?$/;

function readVersion(text: string): Version | undefined {
  const [whole, ...parts] = FORM.exec(text.trim()) ?? [];
  if (whole === undefined) return undefined;
  const numbers = parts.slice(0, 3).map((part) => (part === undefined ? Number.NaN : Number(part)));
  const given = numbers.findIndex((n) => Number.isNaN(n));
  const [major = 0, minor = 0, patch = 0] = numbers.map((n) => (Number.isNaN(n) ? 0 : n));
  return { numbers: [major, minor, patch], given: given < 0 ? 3 : given, pre: parts[3] ?? "" };
}

/** The version fields available to templates, as in `(semver "1.2.3").Major`. */
export function versionFields(text: string): Readonly<Record<string, unknown>> | undefined {
  const read = readVersion(text);
  if (read === undefined) return undefined;
  const [Major, Minor, Patch] = read.numbers;
  const Original = text;
  const Compare = ([other]: readonly unknown[]): number => {
    const against = isGoMap(other) ? readVersion(String(other["Original"])) : undefined;
    return against === undefined ? 0 : Math.sign(compare(read, against));
  };
  return { Major, Minor, Patch, Prerelease: read.pre, Original, Compare };
}

function compare(a: Version, b: Version): number {
  for (const i of [0, 1, 2] as const) {
    const difference = a.numbers[i] - b.numbers[i];
    if (difference !== 0) return difference;
  }
  if (a.pre === b.pre) return 0;
  // A prerelease sorts before its release.
  if (a.pre === "" || b.pre === "") return a.pre === "" ? 1 : -1;
  return comparePre(a.pre.split("."), b.pre.split("."));
}

function comparePre(a: readonly string[], b: readonly string[]): number {
  for (const [i, left] of a.entries()) {
    const right = b[i];
    if (right === undefined) return 1;
    if (left === right) continue;
    const numbers = [left, right].map((part) => /^\d+$/.test(part));
    if (numbers[0] === true && numbers[1] === true) return Number(left) - Number(right);
    return numbers[0] === numbers[1] ? compareText(left, right) : numbers[0] === true ? -1 : 1;
  }
  return a.length - b.length;
}

/** The exclusive upper bound of versions that share the first `kept` components. */
function after({ numbers }: Version, kept: number): Version {
  const [major, minor, patch] = numbers;
  const next = [
    [Number.POSITIVE_INFINITY, 0, 0],
    [major + 1, 0, 0],
    [major, minor + 1, 0],
    [major, minor, patch + 1],
  ] as const;
  return { numbers: next[kept] ?? next[0], given: 3, pre: "" };
}

/** The number of components that `^` pins, up to the first nonzero one. */
function firstNonZero({ numbers, given }: Version): number {
  const at = numbers.findIndex((n) => n > 0);
  return at < 0 || at >= given ? Math.max(given, 1) : at + 1;
}

function fits(version: Version, operator: string, bound: Version): boolean {
  if (version.pre !== "" && bound.pre === "") return false;
  const low = compare(version, bound) >= 0;
  const below = (kept: number): boolean => low && compare(version, after(bound, kept)) < 0;
  switch (operator) {
    case ">":
      return bound.given === 3
        ? compare(version, bound) > 0
        : compare(version, after(bound, bound.given)) >= 0;
    case ">=":
      return low;
    case "<":
      return !low;
    case "<=":
      return bound.given === 3
        ? compare(version, bound) <= 0
        : compare(version, after(bound, bound.given)) < 0;
    case "!=":
      return bound.given === 3 ? compare(version, bound) !== 0 : !below(bound.given);
    case "~":
      return below(Math.min(bound.given, 2));
    case "^":
      return below(bound.given === 0 ? 0 : firstNonZero(bound));
    default:
      return bound.given === 3 ? compare(version, bound) === 0 : below(bound.given);
  }
}

const PART = /(>=|=>|<=|=<|!=|[<>=~^])?\s*([vV]?[\dxX*][\w.*+-]*)/g;

/** Whether a version satisfies a range. Returns undefined if either is invalid. */
export function inRange(range: string, text: string): boolean | undefined {
  const version = readVersion(text);
  if (version === undefined) return undefined;
  let found = false;
  for (const way of range.replace(/(\S+)\s+-\s+(\S+)/g, ">=$1 <=$2").split("||")) {
    const parts = [...way.matchAll(PART)];
    if (parts.length === 0 || way.replace(PART, "").replace(/[\s,]/g, "") !== "") return undefined;
    let all = true;
    for (const [, operator = "=", bound = ""] of parts) {
      const read = readVersion(bound);
      if (read === undefined) return undefined;
      all &&= fits(version, operator.replace("=>", ">=").replace("=<", "<="), read);
    }
    found ||= all;
  }
  return found;
}
