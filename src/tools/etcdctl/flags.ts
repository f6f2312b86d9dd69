import { tryGoFlags } from "../../shared/programs/go-flags";
import { CommandFailure } from "./failure";

const FLAGS = `prefix keys-only print-value-only count-only cluster learner prev-kv physical hex help,h from-key
  insecure-transport insecure-skip-tls-verify debug endpoints= cacert= cert= key= write-out,w= limit= rev=
  consistency= peer-urls= command-timeout= dial-timeout=`;
/** Flags that only etcdutl accepts. */
const RESTORE_FLAGS = `data-dir= wal-dir= name= initial-cluster= initial-cluster-token= initial-advertise-peer-urls=
  bump-revision= initial-memory-map-size= mark-compacted skip-hash-check`;

/** A parsed etcdctl command line. Unset flags fall back to `ETCDCTL_…` variables. */
export interface Flags {
  readonly words: readonly string[];
  has(name: string): boolean;
  text(name: string): string | undefined;
  number(name: string, otherwise: number): number;
}

/** Parses a command line. Set `utility` to also accept etcdutl's flags. */
export function parseFlags(
  args: readonly string[],
  env: ReadonlyMap<string, string>,
  utility = false,
): Flags {
  const parsed = tryGoFlags(args, utility ? `${FLAGS} ${RESTORE_FLAGS}` : FLAGS);
  if (parsed.problem !== undefined) throw new CommandFailure(parsed.problem);
  const value = (name: string): string | undefined =>
    parsed.value(name) ?? env.get(`ETCDCTL_${name.toUpperCase().replaceAll("-", "_")}`);
  return {
    words: parsed.rest,
    has: parsed.has,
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
