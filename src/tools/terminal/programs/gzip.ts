/** gzip, gunzip, zcat and zgrep, compatible with the real file format. */
import { bytesOfText, textOfBytes } from "../../../shared/encoding/bytes-text";
import { gunzip } from "../../../shared/encoding/gunzip";
import { gzip as packed } from "../../../shared/encoding/gzip";
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { grepped } from "../../../machine/userland/tools/grep";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options, type OptionRules, type Options } from "../../../machine/userland/tools/options";

/** Limit on the decompressed size of one file. */
const MAX_OUTPUT_BYTES = 16_000_000;
const RULES: OptionRules = {
  flags: "cdfknqrtv123456789",
  long: { stdout: "c", "to-stdout": "c", decompress: "d", uncompress: "d", force: "f", keep: "k", test: "t" },
};

export function* gzip(io: ShellIo): Task<number> {
  const opts = options(io.args, RULES);
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  const unpacks = io.name !== "gzip" || opts.has("d") || opts.has("t");
  const names = opts.rest.length === 0 ? ["-"] : opts.rest;
  let code = 0;
  for (const name of names) {
    const text = name === "-" ? yield* io.input.rest(false) : readFile(io, name);
    const one = text === undefined ? 1 : yield* convert(io, opts, name, text, unpacks);
    code = Math.max(code, one);
  }
  return code;
}

function readFile(io: ShellIo, name: string): string | undefined {
  const path = resolvePath(io.cwd, name);
  const text = io.files.isFolder(path) ? undefined : io.files.read(path);
  if (text === undefined)
    reportToolError(
      io,
      io.files.isFolder(path) ? `${name} is a directory -- ignored` : `${name}: No such file or directory`,
    );
  return text;
}

function* convert(io: ShellIo, opts: Options, name: string, text: string, unpacks: boolean): Task<number> {
  const toScreen = name === "-" || opts.has("c") || io.name === "zcat";
  const target = unpacks ? name.replace(/\.gz$/, "").replace(/\.tgz$/, ".tar") : `${name}.gz`;
  if (!toScreen && unpacks && target === name)
    return reportToolError(io, `${name}: unknown suffix -- ignored`, 2);
  if (!toScreen && !unpacks && name.endsWith(".gz"))
    return reportToolError(io, `${name} already has .gz suffix -- unchanged`, 2);
  const bytes = bytesOfText(text);
  yield* io.work(bytes.length);
  const content = unpacks ? unpacked(bytes) : packed(bytes);
  if (typeof content === "string") return reportToolError(io, `${name === "-" ? "stdin" : name}: ${content}`);
  if (opts.has("t")) return 0;
  const result = textOfBytes(content);
  if (toScreen) {
    io.out(result);
    return 0;
  }
  const path = resolvePath(io.cwd, target);
  if (io.files.isFile(path) && !opts.has("f"))
    return reportToolError(io, `${target} already exists;\tnot overwritten`, 2);
  io.files.write(path, result);
  if (!opts.has("k")) io.files.remove(resolvePath(io.cwd, name));
  return 0;
}

/** Returns the decompressed bytes or an error message. */
export function unpacked(bytes: Uint8Array): Uint8Array | string {
  // The simulated `tar -z` does not compress, so pass tar archives through.
  if (textOfBytes(bytes.subarray(257, 262)) === "ustar") return bytes;
  if (bytes[0] !== 0x1f || bytes[1] !== 0x8b) return "not in gzip format";
  const found = gunzip(bytes, MAX_OUTPUT_BYTES);
  if (found === undefined) return "too large to decompress in Kubarium";
  return found.isWhole ? found.bytes : "unexpected end of file";
}

export const packText = (text: string): string => textOfBytes(packed(bytesOfText(text)));

/** Runs grep on one file, decompressing it if necessary. */
export function* zgrep(io: ShellIo): Task<number> {
  const files = grepped(io);
  if (files === undefined || files.length > 1)
    return reportToolError(io, "Here: zgrep [OPTION]... PATTERN [FILE]", 2);
  const [name = "-"] = files;
  const text = name === "-" ? yield* io.input.rest(false) : readFile(io, name);
  if (text === undefined) return 2;
  const content = unpacked(bytesOfText(text));
  const stdin = typeof content === "string" ? text : textOfBytes(content);
  const args = files.length === 0 ? io.args : io.args.toSpliced(io.args.lastIndexOf(name), 1);
  return yield* io.run(["grep", ...args], { stdin });
}
