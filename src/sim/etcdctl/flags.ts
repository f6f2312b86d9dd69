import { tryGoFlags } from "../../shared/programs/go-flags";
import { CommandFailure } from "./failure";

const FLAGS = `prefix keys-only print-value-only count-only cluster learner prev-kv physical hex help,h from-key
  insecure-transport insecure-skip-tls-verify debug endpoints= cacert= cert= key= write-out,w= limit= rev=
  consistency= peer-urls= command-timeout= dial-timeout=`;
/** etcdutl's own. */
const RESTORE_FLAGS = `data-dir= wal-dir= name= initial-cluster= initial-cluster-token= initial-advertise-peer-urls=
  bump-revision= initial-memory-map-size= mark-compacted skip-hash-check`;

/** A parsed etcdctl command line. Unset flags fall back to `ETCDCTL_…` variables. */
export interface Flags {
  readonly words: readonly string[];
  has(name: string): boolean;
  text(name: string): string | undefined;
  number(name: string, otherwise: number): number;
}

/** `utility`: of etcdutl, not etcdctl. */
export function parseFlags(
  args: readonly string[],
  env: ReadonlyMap<string, string>,
  utility = false,
): Flags {
  const given = tryGoFlags(args, utility ? `${FLAGS} ${RESTORE_FLAGS}` : FLAGS);
  if (given.problem !== undefined) throw new CommandFailure(given.problem);
  const value = (name: string): string | undefined =>
    given.value(name) ?? env.get(`ETCDCTL_${name.toUpperCase().replaceAll("-", "_")}`);
  return {
    words: given.rest,
    has: given.has,
    text: value,
    number(name, otherwise) {
      const text = value(name);
      if (text === undefined) return otherwise;
      if (!/^-?\d+$/.test(text))
        throw new CommandFailure(
          `invalid argument "${text}" for "--${name}" flag: strconv.ParseInt: parsing "${text}": invalid syntax`,
        );
      return Number(text);
    },
  };
}
