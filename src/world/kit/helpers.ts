/** Helper programs shared by many images. */
import { imageOf, versionOf, type Executable } from "./runtime";
import { own } from "./shared";
import { quotedForShell } from "./shell";
import { standIn } from "./stand-in";

type Programs = Readonly<Record<string, Executable>>;

/** Stand-ins for the real image's unmodeled programs. Each identifies itself as a stand-in. */
export const standInPrograms = (names: string): Programs =>
  Object.fromEntries(names.split(" ").map((name): [string, Executable] => [name, (call) => standIn(call)]));

/** `gosu postgres psql` */
export const gosu: Executable = ({ words: [, user = "", ...command], run }) =>
  run(["su", user.replace(/:.*/, ""), "-c", command.map(quotedForShell).join(" ")]);

/**
 * Wraps programs so that they print their version when that is the only flag.
 * @param line formats the version output
 * @param flags matches the version flags
 */
export function versioned(
  programs: Programs,
  newest: string,
  line: (name: string, version: string) => string,
  flags = /^(?:--version|-V)$/,
): Programs {
  const withVersionFlag = (name: string, program: Executable): Executable =>
    function* run(call) {
      const [, flag = "", more] = call.words;
      if (more !== undefined || !flags.test(flag)) return yield* program(call);
      // In any other image the program came from a package, so the tag is not its version.
      const isHome = own(imageOf(call.context.container)?.programs, name) !== undefined;
      call.out(`${line(name, isHome ? versionOf(call.context, newest) : newest)}\n`);
      return 0;
    };
  return Object.fromEntries(
    Object.entries(programs).map(([name, program]) => [name, withVersionFlag(name, program)]),
  );
}
