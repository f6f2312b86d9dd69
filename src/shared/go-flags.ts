/**
 * The flags of a Go program that needs no help texts, declared in one text: `all,A namespace,n= network,net= watch?`.
 * Other names and a letter follow after commas. With `=` a flag needs a value, with `?` it may have one; others are
 * switches. Of two with one name or letter the first counts, so a subcommand puts its own in front.
 */
import { parseBool, scanFlags, type FlagStyle } from "./pflag";

/** Flags are asked for by their first name. */
export interface GoFlags {
  /** It was given, and is no switch that was set to false. */
  has(name: string): boolean;
  /** The last value. */
  value(name: string): string | undefined;
  all(name: string): readonly string[];
  readonly rest: readonly string[];
  /** The first thing that is wrong, in Go's words. */
  readonly problem: string | undefined;
}

/** The flags that klog gives a program. */
export const KLOG_FLAGS = `add-dir-header alsologtostderr alsologtostderrthreshold= legacy-stderr-threshold-behavior
  log-backtrace-at= log-dir= log-file= log-file-max-size= logtostderr one-output skip-headers skip-log-headers
  stderrthreshold= v,v= vmodule=`;
/** Those by which client-go overrides a kubeconfig. */
export const KUBECONFIG_FLAGS = `as= as-group= as-uid= certificate-authority= client-certificate= client-key=
  cluster= context= disable-compression insecure-skip-tls-verify kubeconfig= namespace,n= password= proxy-url=
  request-timeout= server= tls-server-name= token= user= username=`;

/** Ends a program; the shell prints it. */
export class FlagError extends Error {}
/** Ends a program; the shell prints the message, or else what the program says without arguments. */
export class HelpRequest extends Error {}

/** For programs that word their own errors. */
export function tryGoFlags(words: readonly string[], declared: string, style: FlagStyle = {}): GoFlags {
  const known = [...declared.matchAll(/([^\s=?]+)([=?]?)/g)].flatMap(([, names = "", mark]) => {
    const [key = "", ...others] = names.split(",");
    const short = others.find((name) => name.length === 1);
    return [key, ...others.filter((name) => name !== short)].map((name) => ({ key, name, short, mark }));
  });
  const found: { key: string; text: string; isOn: boolean }[] = [];
  let problem: string | undefined;
  const { args, argsBeforeDash } = scanFlags(words, {
    ...style,
    known,
    bareValue: ({ mark }) => (mark === "=" ? undefined : "true"),
    refuse: (why) => void (problem ??= why),
    set({ key, mark }, text) {
      const isOn = mark !== "" || parseBool(text);
      if (isOn !== undefined) found.push({ key, text, isOn });
      else
        problem ??=
          `invalid argument "${text}" for "--${key}" flag: ` +
          `strconv.ParseBool: parsing "${text}": invalid syntax`;
    },
  });
  const named = (name: string): typeof found => found.filter(({ key }) => key === name);
  return {
    has: (name) => named(name).at(-1)?.isOn ?? false,
    value: (name) => named(name).at(-1)?.text,
    all: (name) => named(name).map(({ text }) => text),
    // In `docker run IMAGE -- x` the dashes are the image's.
    rest: style.stopsAtFirstArgument === true && argsBeforeDash === 1 ? args.toSpliced(1, 0, "--") : args,
    problem,
  };
}

/** @param usage of a program that sets to work without arguments. @throws FlagError, HelpRequest */
export function goFlags(words: readonly string[], declared: string, style?: FlagStyle, usage = ""): GoFlags {
  const flags = tryGoFlags(words, `${declared} help,h`, style);
  if (flags.problem !== undefined) throw new FlagError(flags.problem);
  if (flags.has("help")) throw new HelpRequest(usage);
  return flags;
}
