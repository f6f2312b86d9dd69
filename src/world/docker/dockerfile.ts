/** Parses Dockerfile instructions and expands their variables. */

export interface Instruction {
  /** In capitals: FROM, RUN, … */
  readonly name: string;
  /** Flags such as `--from=build`, by their names. */
  readonly flags: ReadonlyMap<string, string>;
  readonly text: string;
}

/** @returns the instructions, or the line that is none */
export function readDockerfile(text: string): readonly Instruction[] | string {
  const found: Instruction[] = [];
  const lines = text.split("\n").filter((line) => !/^\s*#/.test(line));
  while (lines.length > 0) {
    let line = (lines.shift() ?? "").trim();
    while (line.endsWith("\\") && lines.length > 0)
      line = `${line.slice(0, -1)} ${(lines.shift() ?? "").trim()}`;
    if (line === "") continue;
    const [, name = "", rest = ""] = /^([A-Za-z]+)\s+(.*)$/s.exec(line) ?? [];
    if (!KNOWN.has(name.toUpperCase())) return line;
    const flags = new Map<string, string>();
    const plain = rest.replace(/^(?:--[\w-]+(?:=\S+)?\s+)+/, (all) => {
      for (const [, flag = "", value = ""] of all.matchAll(/--([\w-]+)(?:=(\S+))?/g)) flags.set(flag, value);
      return "";
    });
    found.push({ name: name.toUpperCase(), flags, text: plain });
  }
  return found;
}

const KNOWN: ReadonlySet<string> = new Set(
  (
    "ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL STOPSIGNAL USER " +
    "VOLUME WORKDIR"
  ).split(" "),
);

/** `["a", "b"]` as words; undefined: it is written as a shell reads it. */
export function listIn(text: string): readonly string[] | undefined {
  if (!text.trimStart().startsWith("[")) return undefined;
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) && value.every((one) => typeof one === "string") ? value : undefined;
  } catch {
    return undefined;
  }
}

/** `CMD` and `ENTRYPOINT`: a text is run by a shell. */
export const commandIn = (text: string): readonly string[] => listIn(text) ?? ["/bin/sh", "-c", text];

type Values = ReadonlyMap<string, string>;

/** `$NAME`, `${NAME}`, `${NAME:-else}` and `${NAME:+instead}`; a backslash keeps a `$` as it is. */
export const filledIn = (text: string, values: Values): string =>
  text.replaceAll(
    /\\(["\\$])|\$(?:(\w+)|\{(\w+)(?::([-+])([^}]*))?\})/g,
    (_, kept?: string, plain?: string, name = "", sign = "-", other = "") => {
      if (kept !== undefined) return kept;
      const value = values.get(plain ?? name) ?? "";
      return sign === "+" ? value && other : value || other;
    },
  );

/** A part of a word: in quotes, or without. */
const PIECE = String.raw`(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|\$\{[^}]*\}|[^\s\\"'])`;
const WORD = new RegExp(`${PIECE}+`, "gs");
const PAIR = new RegExp(`([\\w.-]+)(?:=(${PIECE}*))?`, "gs");

/** A word without its quotes, and with its variables: single quotes keep these as they are. */
const plainWord = (word: string, values: Values): string =>
  word.replaceAll(
    /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|[^'"\\]+/gs,
    (text: string, single?: string, double?: string, escaped?: string) =>
      single ?? escaped ?? filledIn(double ?? text, values),
  );

export const wordsIn = (text: string, values: Values): readonly string[] =>
  [...text.matchAll(WORD)].map(([word]) => plainWord(word, values));

/** `A=1 B="two words" C`: what has no value has none. */
export const argumentsIn = (
  text: string,
  values: Values,
): readonly (readonly [string, string | undefined])[] =>
  [...text.matchAll(PAIR)].map(([, name = "", value]) => [name, value && plainWord(value, values)]);

/** `A=1 B="two words"`, or the old `A one value`. */
export function pairsIn(text: string, values: Values): readonly (readonly [string, string])[] {
  if (/^\S+=/.test(text)) return argumentsIn(text, values).map(([name, value = ""]) => [name, value]);
  const [, name = "", value = ""] = /^(\S+)\s*(.*)$/s.exec(text) ?? [];
  return [[name, filledIn(value, values)]];
}
