/** Reads redis-server's configuration from a file, standard input and options (Redis 7.4: `config.c`, `server.c`). */
import type { Task } from "../kit/kernel";
import { isMounted, versionOf, type Call } from "../kit/runtime";
import { err, ok, resolvePath, type Result } from "../kit/shared";

/** Values by directive. Several arguments are joined with spaces. */
export type Settings = Map<string, string>;

export const DEFAULTS: Readonly<Record<string, string>> = {
  maxmemory: "0",
  "maxmemory-policy": "noeviction",
  appendonly: "no",
  appenddirname: "appendonlydir",
  appendfilename: "appendonly.aof",
  dbfilename: "dump.rdb",
  save: "3600 1 300 100 60 10000",
  port: "6379",
  dir: "/data",
  requirepass: "",
  masterauth: "",
};

export const settingOf = (settings: Settings, name: string): string =>
  settings.get(name) ?? DEFAULTS[name] ?? "";

/** Limits the work for files that include each other. */
const MAX_FILES = 50;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t", b: "\b", a: "\u0007" };
/** A quote may open within a word, and must close at its end. */
const WORD = /\s*(?=\S)([^\s"']*)(?:"((?:[^"\\]|\\.)*)"|'((?:\\'|\\(?!')|[^'\\])*)')?(?=\s|$)/gsy;

const unescaped = (text: string): string =>
  text.replaceAll(/\\(?:x([\da-fA-F]{2})|(.))/gs, (_, hex: string | undefined, letter: string) =>
    hex === undefined ? (ESCAPES[letter] ?? letter) : String.fromCodePoint(Number.parseInt(hex, 16)),
  );

/** Splits a line of a configuration file or of redis-cli. Returns undefined if its quotes are unbalanced. */
export function splitArguments(line: string): string[] | undefined {
  const text = line.trim();
  const words = [...text.matchAll(WORD)];
  if (words.reduce((length, [word]) => length + word.length, 0) < text.length) return undefined;
  return words.map(
    ([, bare = "", double = "", single = ""]) => bare + unescaped(double) + single.replaceAll("\\'", "'"),
  );
}

const quoted = (word: string): string => `"${word.replaceAll(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`;

/** Each option becomes a line. The word after a lone name is its value, even if it starts with `--`. */
function linesOfOptions(words: readonly string[]): string {
  let text = "";
  let needsValue = false;
  for (const [i, word] of words.entries()) {
    const isName: boolean = !needsValue && word.startsWith("--");
    const isBare = /^--(?:save|sentinel)$/i.test(word) && (words[i + 1] ?? "--").startsWith("--");
    needsValue = isName && !isBare && splitArguments(word)?.length === 1;
    text += isName ? `\n${word.slice(2)} ` : `${quoted(word)} `;
  }
  return text;
}

/** Returns the reason for which Redis refuses a value, at the start and in CONFIG SET. */
export function refusalOf(name: string, value: string): string | undefined {
  if (name === "appendonly" && !/^(?:yes|no)$/i.test(value)) return "argument must be 'yes' or 'no'";
  if (name !== "save" || value === "") return undefined;
  const numbers = value.trim().split(/\s+/);
  const isValid = numbers.every((word, i) => /^\d+$/.test(word) && (i % 2 === 1 || Number(word) > 0));
  return isValid && numbers.length % 2 === 0 ? undefined : "Invalid save parameters";
}

/** Directives that the simulation lacks are accepted. @returns the reason for a refusal */
function apply(call: Call, settings: Settings, name: string, values: readonly string[]): string | undefined {
  const value = values.join(" ");
  if (!/^[\w.-]+$/.test(name)) return "Bad directive or wrong number of arguments";
  if (name !== "save" && Object.hasOwn(DEFAULTS, name) && values.length !== 1)
    return "wrong number of arguments";
  const refusal = refusalOf(name, value);
  if (refusal !== undefined) return refusal;
  if (name === "dir") {
    const folder = resolvePath(settingOf(settings, "dir"), value);
    // The image's model omits many directories, so only one inside a volume is known to be missing.
    if (!call.files.isFolder(folder) && isMounted(call.context.container, resolvePath(folder, "..")))
      return "No such file or directory";
    settings.set(name, folder);
  } else if (name === "save") settings.set(name, value && `${settings.get(name) ?? ""} ${value}`.trim());
  else if (name === "user" && values[0] === "default")
    settings.set("requirepass", values.findLast((rule) => rule.startsWith(">"))?.slice(1) ?? "");
  else settings.set(name, value);
  return undefined;
}

/** @returns the settings, or the message with which the server exits */
export function* readSettings(call: Call): Task<Result<Settings, string>> {
  const settings: Settings = new Map([["dir", call.cwd]]);
  let opened = 0;
  const open = (file: string): Result<string, string> => {
    const path = resolvePath(settingOf(settings, "dir"), file);
    const text = ++opened > MAX_FILES ? undefined : call.files.read(path);
    const why = opened > MAX_FILES ? "Too many open files" : "No such file or directory";
    return text === undefined ? err(`Fatal error, can't open config file '${path}': ${why}\n`) : ok(text);
  };
  const load = (text: string): string | undefined => {
    for (const [i, row] of text.split("\n").entries()) {
      const line = row.trim();
      if (line === "" || line.startsWith("#")) continue;
      const [word, ...values] = splitArguments(line) ?? [];
      const name = word?.toLowerCase();
      const included = name === "include" ? open(values.join(" ")) : undefined;
      const failure = included && (included.ok ? load(included.value) : included.error);
      if (failure !== undefined) return failure;
      const refusal =
        name === undefined ? "Unbalanced quotes in configuration line" : apply(call, settings, name, values);
      if (refusal !== undefined)
        return (
          `\n*** FATAL CONFIG FILE ERROR (Redis ${versionOf(call.context, "8")}) ***\n` +
          `Reading the configuration file, at line ${i + 1}\n>>> '${line}'\n${refusal}\n`
        );
    }
    return undefined;
  };
  const words = call.words.slice(1);
  const file = words[0]?.startsWith("-") === false ? open(words.shift() ?? "") : ok("");
  if (!file.ok) return file;
  const stdin = [0, words.length - 1].find((i) => words[i] === "-");
  const piped = stdin === undefined ? "" : yield* call.input.rest();
  const failure = load(file.value + piped + linesOfOptions(words.filter((_, i) => i !== stdin)));
  return failure === undefined ? ok(settings) : err(failure);
}
