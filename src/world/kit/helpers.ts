/** Small programs that many images have beside their own. */
import { imageOf, versionOf, type Executable } from "./runtime";
import { own } from "./shared";
import { quotedForShell } from "./shell";
import { standIn } from "./stand-in";

type Programs = Readonly<Record<string, Executable>>;

/** Programs that the real image has and nobody models: a stand-in runs for each, and says so. */
export const standingIn = (names: string): Programs =>
  Object.fromEntries(names.split(" ").map((name): [string, Executable] => [name, (call) => standIn(call)]));

/** `gosu postgres psql` */
export const gosu: Executable = ({ words: [, user = "", ...command], run }) =>
  run(["su", user.replace(/:.*/, ""), "-c", command.map(quotedForShell).join(" ")]);

/**
 * The same programs, which say their version when they are asked for that alone.
 * @param line what one of them says then
 * @param flags by which they are asked
 */
export function versioned(
  programs: Programs,
  newest: string,
  line: (name: string, version: string) => string,
  flags = /^(?:--version|-V)$/,
): Programs {
  const asked = (name: string, program: Executable): Executable =>
    function* run(call) {
      const [, flag = "", more] = call.words;
      if (more !== undefined || !flags.test(flag)) return yield* program(call);
      // In another image it came with a package, and the tag says nothing of it.
      const isHome = own(imageOf(call.context.container)?.programs, name) !== undefined;
      call.out(`${line(name, isHome ? versionOf(call.context, newest) : newest)}\n`);
      return 0;
    };
  return Object.fromEntries(Object.entries(programs).map(([name, program]) => [name, asked(name, program)]));
}
