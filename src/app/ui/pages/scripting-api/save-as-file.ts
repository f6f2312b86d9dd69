/** `kubarium.saveAsFile`. Scripts have no type checks, and a wrong value would give a file that does not open. */
import { isRecord } from "../../../../shared/data/record";
import { saveAsFile } from "../../core/persistence/one-file";

/** A `Map` or a `FileList` has no entries of its own, and would be saved as empty. */
const isPlainObject = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) && Object.prototype.toString.call(value) === "[object Object]";

function requireFile([name, text]: readonly [string, unknown]): readonly [string, string] {
  if (name.trim() === "") throw new TypeError("each of the files needs a name");
  if (typeof text !== "string") throw new TypeError(`files[${JSON.stringify(name)}] must be a string`);
  return [name, text];
}

export async function saveFromScript(content: unknown = {}): Promise<Blob> {
  if (!isPlainObject(content)) throw new TypeError("expected an object such as { address, files }");
  const { address = "", files = {}, includeSolutions = false, ...others } = content;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new TypeError(`unknown option "${unknown}": expected address, files or includeSolutions`);
  if (typeof address !== "string" || !/^(?:[?#]|$)/.test(address))
    throw new TypeError('address must be a query such as "?assign=44"');
  if (!isPlainObject(files)) throw new TypeError("files must be an object that maps names to texts");
  if (typeof includeSolutions !== "boolean") throw new TypeError("includeSolutions must be true or false");
  return saveAsFile({
    address,
    includeSolutions,
    files: Object.fromEntries(Object.entries(files).map(requireFile)),
  });
}
