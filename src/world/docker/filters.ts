/** List filters, such as `--filter status=exited`. */
import { matchesWildcards, parseWildcards } from "../kit/shared";

/** Predicates by filter name. */
type Tests<T> = Readonly<Record<string, (thing: T, wanted: string) => boolean>>;

/**
 * Filters with the same name are ORed, and different names are ANDed.
 * @returns a predicate or an error message
 */
export function filterOf<T>(filters: readonly string[], tests: Tests<T>): ((thing: T) => boolean) | string {
  const wanted = new Map<string, string[]>();
  for (const filter of filters) {
    const [name = "", ...value] = filter.split("=");
    if (value.length === 0) return `invalid filter '${filter}': it is to be name=value`;
    if (!Object.hasOwn(tests, name))
      return `invalid filter '${name}'. Here: ${Object.keys(tests).join(", ")}`;
    wanted.set(name, [...(wanted.get(name) ?? []), value.join("=")]);
  }
  return (thing) =>
    [...wanted].every(([name, values]) => values.some((value) => tests[name]?.(thing, value) === true));
}

/** Whether a glob matches a path or one of its parents. `*` and `?` match within a segment, `**` across segments. */
export function covers([first, ...rest]: readonly string[], path: readonly string[]): boolean {
  if (first === undefined) return true;
  const [name, ...others] = path;
  if (first === "**" && covers(rest, path)) return true;
  if (name === undefined) return false;
  return first === "**"
    ? covers([first, ...rest], others)
    : matchesWildcards(name, parseWildcards(first, "*?")) && covers(rest, others);
}
