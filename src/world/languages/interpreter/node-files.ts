/** Node's `fs` module. */
import { own } from "../../kit/shared";
import { FileError } from "../../kit/shell";
import { action, UNSUPPORTED, invoke, thing, type Act, type Thing, type Value } from "./values";
import type { ProgramEnvironment } from "./environment";

/** Error codes and errno values by message. */
const ERRORS: Readonly<Record<string, readonly [string, number]>> = {
  "No such file or directory": ["ENOENT", -2],
  "Permission denied": ["EACCES", -13],
  "Is a directory": ["EISDIR", -21],
  "Read-only file system": ["EROFS", -30],
};

/** The key of an object's custom `console.log` representation. */
export const INSPECT = "[inspect]";

function errorOf({ message: why, path }: FileError): Thing {
  const known = own(ERRORS, why);
  if (known === undefined) throw UNSUPPORTED;
  const [code, errno] = known;
  const message = `${code}: ${why.toLowerCase()}, open '${path}'`;
  const fields = `  errno: ${errno},\n  code: '${code}',\n  syscall: 'open',\n  path: '${path}'\n`;
  const shown = `[Error: ${message}] {\n${fields}}`;
  return thing({ message, code, errno, path, toString: () => `Error: ${message}`, [INSPECT]: shown });
}

export function nodeFiles(world: ProgramEnvironment): Thing {
  const read: Act = ([path]) => world.read(path);
  const write: Act = ([path, text]) => world.write(path, text, false);
  const append: Act = ([path, text]) => world.write(path, text, true);
  /** Wraps a function to pass its result to a trailing callback. */
  const callingBack =
    (act: Act): Act =>
    (args, named) => {
      let outcome: readonly Value[];
      try {
        outcome = [null, act(args, named)];
      } catch (e) {
        if (!(e instanceof FileError)) throw e;
        outcome = [errorOf(e)];
      }
      const callBack = (): undefined => void invoke(args.at(-1), outcome);
      // Once the top-level code has finished, callbacks run immediately.
      if (world.pause === undefined) return callBack();
      return void world.soon.push(action(callBack));
    };
  return thing({
    existsSync: ([path]) => world.call.files.stat(world.path(path)) !== undefined,
    readFileSync: read,
    writeFileSync: write,
    appendFileSync: append,
    readFile: callingBack(read),
    writeFile: callingBack(write),
    appendFile: callingBack(append),
  });
}
