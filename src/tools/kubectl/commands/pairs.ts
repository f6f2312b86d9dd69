/** Parses resource arguments followed by `key=value` and `key-` pairs (kubectl `pkg/cmd/util/helpers.go`). */
import { fail } from "../cli/failure";

export interface Split {
  readonly resources: readonly string[];
  readonly pairs: readonly string[];
}

/** `what` is the pair type for error messages, such as `label`. @throws Failure if a resource follows a pair */
export function splitArguments(args: readonly string[], what: string): Split {
  const isPair = (arg: string): boolean => arg.indexOf("=") > 0 || (arg.endsWith("-") && arg !== "-");
  const first = args.findIndex(isPair);
  if (first < 0) return { resources: args, pairs: [] };
  const pairs = args.slice(first);
  const misplaced = pairs.find((arg) => !isPair(arg));
  if (misplaced !== undefined)
    throw fail(`all resources must be specified before ${what} changes: ${misplaced}`);
  return { resources: args.slice(0, first), pairs };
}

export interface Pairs {
  readonly set: ReadonlyMap<string, string>;
  readonly remove: readonly string[];
}

/** Parses pairs, accepting `key-` if `removable` is set. @throws Failure that lists all invalid pairs */
export function parsePairs(pairs: readonly string[], what: string, removable: boolean): Pairs {
  const set = new Map<string, string>();
  const remove: string[] = [];
  const invalid: string[] = [];
  for (const pair of pairs) {
    const at = pair.indexOf("=");
    if (at > 0) set.set(pair.slice(0, at), pair.slice(at + 1));
    else if (removable && pair.endsWith("-") && pair !== "-") remove.push(pair.slice(0, -1));
    else invalid.push(pair);
  }
  if (invalid.length > 0) throw fail(`invalid ${what} format: ${invalid.join(", ")}`);
  return { set, remove };
}
