/** Parses Dockerfile instructions and expands their variables. */

export interface Instruction {
  /** The uppercase keyword, such as FROM or RUN. */
  readonly name: string;
  /** Flags by name, such as `--from=build`. */
  readonly flags: ReadonlyMap<string, string>;
  readonly text: string;
}

/** @returns the instructions, or the invalid line */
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

/** Parses the exec form, `["a", "b"]`. Returns undefined for the shell form. */
export function listIn(text: string): readonly string[] | undefined {
  if (!text.trimStart().startsWith("[")) return undefined;
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) && value.every((one) => typeof one === "string") ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Parses `CMD` or `ENTRYPOINT`, wrapping the shell form in `/bin/sh -c`. */
export const commandIn = (text: string): readonly string[] => listIn(text) ?? ["/bin/sh", "-c", text];

type Values = ReadonlyMap<string, string>;

/** Expands `$NAME`, `${NAME}`, `${NAME:-default}` and `${NAME:+alternative}`. A backslash escapes `$`. */
export const filledIn = (text: string, values: Values): string =>
  text.replaceAll(
    /\\(["\\$])|\$(?:(\w+)|\{(\w+)(?::([-+])([^}]*))?\})/g,
    (_, kept?: string, plain?: string, name = "", sign = "-", other = "") => {
      if (kept !== undefined) return kept;
      const value = values.get(plain ?? name) ?? "";
      return sign === "+" ? value && other : value || other;
    },
  );

/** A quoted or unquoted segment of a word. */
const PIECE = String.raw`(?:"(?:[^"\\]|\\.)*"|'[^']*'|\\.|\$\{[^}]*\}|[^\s\\"'])`;
const WORD = new RegExp(`${PIECE}+`, "gs");
const PAIR = new RegExp(`([\\w.-]+)(?:=(${PIECE}*))?`, "gs");

/** Removes quotes and expands variables, except inside single quotes. */
const plainWord = (word: string, values: Values): string =>
  word.replaceAll(
    /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|[^'"\\]+/gs,
    (text: string, single?: string, double?: string, escaped?: string) =>
      single ?? escaped ?? filledIn(double ?? text, values),
  );

export const wordsIn = (text: string, values: Values): readonly string[] =>
  [...text.matchAll(WORD)].map(([word]) => plainWord(word, values));

/** Parses `A=1 B="two words" C`. A bare name has an undefined value. */
export const argumentsIn = (
  text: string,
  values: Values,
): readonly (readonly [string, string | undefined])[] =>
  [...text.matchAll(PAIR)].map(([, name = "", value]) => [name, value && plainWord(value, values)]);

/** Parses `A=1 B="two words"` or the legacy form `A one value`. */
export function pairsIn(text: string, values: Values): readonly (readonly [string, string])[] {
  if (/^\S+=/.test(text)) return argumentsIn(text, values).map(([name, value = ""]) => [name, value]);
  const [, name = "", value = ""] = /^(\S+)\s*(.*)$/s.exec(text) ?? [];
  return [[name, filledIn(value, values)]];
}
