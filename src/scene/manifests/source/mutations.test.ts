/** Seeded mistakes in the manifests of the Kubernetes documentation. */
import { expect, it } from "vitest";
import { valuesIn } from "../../../kubernetes/api/text/manifest";
import { isRecord } from "../../../shared/data/record";
import { fc } from "../../../testing/harness/property";
import { readSource, type Source } from "./read-source";

const read = (text: string): Source => readSource({ name: "a.yaml", text });

/** kubectl also rejects a document that is not a mapping. */
const isReadable = (text: string): boolean =>
  valuesIn(text).every((each) => each.ok && isRecord(each.value ?? {}));

const MANIFESTS = Object.values(
  import.meta.glob<string>("../../../world/kubernetes-docs/sites/**/*.yaml", {
    query: "?raw",
    import: "default",
    eager: true,
  }),
).filter((text) => text.length < 3000 && read(text).objects.length > 0);

const AS_JSON = MANIFESTS.slice(0, 60).map((text) =>
  read(text)
    .objects.map(({ object }) => JSON.stringify(object, null, 2))
    .join("\n"),
);

type Mistakes = Readonly<Record<string, (line: string) => string>>;

const YAML_MISTAKES: Mistakes = {
  "one space more": (line) => ` ${line}`,
  "two spaces more": (line) => `  ${line}`,
  "four spaces more": (line) => `    ${line}`,
  "one space less": (line) => line.replace(/^ /, ""),
  "two spaces less": (line) => line.replace(/^ {2}/, ""),
  "no indentation": (line) => line.trimStart(),
  "no dash": (line) => line.replace(/^( *)- /, "$1"),
  "a space for the dash": (line) => line.replace(/^( *)- /, "$1  "),
  "no space after the dash": (line) => line.replace(/^( *)- /, "$1-"),
  "an extra dash": (line) => line.replace(/^( *)(?=\w)/, "$1- "),
  "no colon": (line) => line.replace(/:( |$)/, "$1"),
  "no space after the colon": (line) => line.replace(": ", ":"),
  "a tab": (line) => line.replace(/^ +/, "\t"),
  "non-breaking spaces": (line) => line.replace(/^ {2}/, "\u00A0\u00A0"),
  "an en dash": (line) => line.replace(/^( *)- /, "$1– "),
  "a colon in the value": (line) => line.replace(/: (\w+)$/, ": note: $1"),
  "a special character": (line) => line.replace(/: (\w)/, ": @$1"),
  "an unclosed quote": (line) => line.replace(/: (\w)/, ': "$1'),
  "an unclosed bracket": (line) => line.replace(/: (\w)/, ": [$1"),
  "no last bracket or quote": (line) => line.replace(/["'\]}]$/, ""),
};

const JSON_MISTAKES: Mistakes = {
  "no comma": (line) => line.replace(/,$/, ""),
  "two commas": (line) => line.replace(/,$/, ",,"),
  "no colon": (line) => line.replace('": ', '" '),
  "no closing quote": (line) => line.replace(/"(,?)$/, "$1"),
};

interface Mutant {
  readonly text: string;
  readonly line: number;
}

async function mutants(
  texts: readonly string[],
  mistake: (line: string) => string,
  count: number,
): Promise<readonly Mutant[]> {
  const samples = await fc.sample(fc.noBias(fc.tuple(fc.constantFrom(...texts), fc.nat())), {
    numRuns: count,
  });
  return samples.flatMap(([text, pick]) => {
    const lines = text.split("\n");
    const changed = lines.flatMap((line, i) => (line.trim() === "" || mistake(line) === line ? [] : i));
    const at = changed[pick % changed.length];
    return at === undefined
      ? []
      : { text: lines.with(at, mistake(lines[at] ?? "")).join("\n"), line: at + 1 };
  });
}

it.each([
  ["YAML", MANIFESTS, YAML_MISTAKES],
  ["JSON", AS_JSON, JSON_MISTAKES],
] as const)("reports only the line with the mistake in %s", async (_format, texts, mistakes) => {
  const misses: string[] = [];
  let broken = 0;
  for (const [name, mistake] of Object.entries(mistakes))
    for (const { text, line } of await mutants(texts, mistake, 40)) {
      const errors = read(text).problems.filter(({ severity }) => severity === "error");
      expect(errors.length === 0, text).toBe(isReadable(text));
      if (errors.length === 0) continue;
      broken++;
      if (errors.some((error) => error.line !== line || error.fault.type === "unreadable"))
        misses.push(`${name} in line ${line}:\n${text}`);
    }
  expect(misses.length / broken, misses.join("\n")).toBeLessThan(0.01);
});

it("has no problem with a manifest of the documentation", () => {
  expect(MANIFESTS.length).toBeGreaterThan(200);
  expect([...MANIFESTS, ...AS_JSON].filter((text) => read(text).problems.length > 0)).toEqual([]);
});

const PIECES = [
  ..." \t\n\r:-\"'[]{},#*&!|>?%@\\\u00A0\uFEFF".split(""),
  ": ",
  "- ",
  "\n---\n",
  "\n...\n",
  "<<: ",
  "\n  ",
  "\r\n",
];
const edits = fc.array(fc.tuple(fc.nat(3000), fc.nat(3), fc.constantFrom("", ...PIECES)), {
  minLength: 1,
  maxLength: 4,
});

it("has an error exactly if kubectl cannot read the text, and only ranges within it", async () => {
  const property = fc.property(
    fc.constantFrom(...MANIFESTS, ...AS_JSON),
    fc.noBias(edits),
    (original, changes) => {
      const text = changes.reduce((before, [place, removed, added]) => {
        const at = place % before.length;
        return before.slice(0, at) + added + before.slice(at + removed);
      }, original);
      const { problems, tool, objects } = read(text);
      fc.pre(tool === undefined);
      expect(problems.every(({ severity }) => severity === "warning")).toBe(isReadable(text));
      const lines = text.split(/\r\n?|\n/);
      const fields = objects.flatMap(({ fields: paths, locate }) =>
        [...paths.keys()].map((path) => locate(path, "value")),
      );
      const outside = [...problems, ...fields].filter(
        ({ line, column, endColumn }) =>
          !(column >= 0 && column <= endColumn && endColumn <= (lines[line - 1]?.length ?? -1)),
      );
      expect(outside).toEqual([]);
    },
  );
  await fc.assert(property, { numRuns: 400 });
});
