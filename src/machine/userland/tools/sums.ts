/** `sha256sum FILE`, `sha512sum --check`: compute and verify checksums. */
import { bytesOfText } from "../../../shared/encoding/bytes-text";
import { md5, sha1, sha256, sha512 } from "../../../shared/encoding/digests";
import type { Task } from "../../kernel/task";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { reportToolError, opened, unsupported } from "./inputs";
import { options } from "./options";

type Sum = (bytes: Uint8Array) => string;

/** Hash functions, keyed by the number in the algorithm name. */
export const SUMS: Readonly<Record<string, Sum>> = { 1: sha1, 5: md5, 256: sha256, 512: sha512 };

function* textOf(io: ShellIo, name: string): Task<string | undefined> {
  const input = opened(io, name);
  const text = input && (yield* input.rest(false));
  yield* io.work(text?.length ?? 0);
  return text;
}

/** Verifies `SUM FILE` lines, in which the separator is one or two spaces. */
function* check(io: ShellIo, sum: Sum, text: string, isQuiet: boolean): Task<number> {
  let [wrong, seen] = [0, 0];
  for (const line of text.split("\n")) {
    const [, wanted, name] = /^([\da-f]{32,}) [ *]?(.+)$/i.exec(line) ?? [];
    if (wanted === undefined || name === undefined) continue;
    seen++;
    const found = yield* textOf(io, name);
    const isRight = found !== undefined && sum(bytesOfText(found)) === wanted.toLowerCase();
    if (!isRight) wrong++;
    if (!isRight || !isQuiet)
      io.out(`${name}: ${isRight ? "OK" : found === undefined ? "FAILED open or read" : "FAILED"}\n`);
  }
  if (seen === 0) return reportToolError(io, "no properly formatted checksum lines found");
  if (wrong > 0)
    io.err(`${io.name}: WARNING: ${wrong} computed checksum${wrong > 1 ? "s" : ""} did NOT match\n`);
  return wrong > 0 ? 1 : 0;
}

const summing: ShellProgram = function* summing(io) {
  const opts = options(io.args, {
    flags: "cbtqs",
    values: "a",
    long: { check: "c", quiet: "q", status: "s", algorithm: "a" },
  });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const sum = SUMS[/\d+/.exec(io.name)?.[0] ?? opts.value("a") ?? "1"];
  if (sum === undefined) return reportToolError(io, `unrecognized algorithm: ${opts.value("a")}`);
  let code = 0;
  for (const name of opts.rest.length === 0 ? ["-"] : opts.rest) {
    const text = yield* textOf(io, name);
    if (text === undefined) code = 1;
    else if (opts.has("c"))
      code = Math.max(code, yield* check(io, sum, text, opts.has("q") || opts.has("s")));
    else io.out(`${sum(bytesOfText(text))}  ${name}\n`);
  }
  return code;
};

export const sums: ReadonlyMap<string, ShellProgram> = new Map(
  ["md5sum", "sha1sum", "sha256sum", "sha512sum", "shasum"].map((name) => [name, summing]),
);
