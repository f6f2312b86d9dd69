/** Keeps informal words out of file names, exported names, classes and class members. */
import { parseSync } from "vite";
import { beforeAll, expect, it } from "vitest";
import { FILES, isNode, textOf, walk } from "./source-files";

/** Each rejected word, as a pattern without the final "s", and the terms to use instead. */
const VOCABULARY: Readonly<Record<string, string>> = {
  deed: "action, command or stub behavior",
  door: "handler, subresource, listener or firewall rule",
  "tell(ing|er)?|told|say(ing)?|said|lore": "caption, narrate, emit or report",
  "lived?|living|life": "run or replay",
  late: "lazy",
  "future|fate|fared?|faring": "scenario, fault or availability",
  "(ask|answer)(ed|ing|er)?": "request or response",
  "hear(d|ing|er)?": "listener, subscribe or reachable",
  "(made|makes?|making) up|meant|given": "synthetic, resolved or input",
  "most|least|usual|patience": "max, min, default or timeout",
  "copy|copies": "replica or cache",
  "complain(t|ed|ing)?|troubled?|mishap|slip|ground": "error, failure, mistake or reason",
  "errand|hands|standing|room|house": "run-once container, actors, health, capacity or module",
  "company|companies|(scout|film|travell?)(ed|ing|er)?|chronicle|spare|desk|road": "a name for its job",
  "shelf|shelves|pocket|doings|keeper|roll|seat|bell": "a name for its job",
};

/** Words in their ordinary sense, each with the path prefixes where it is allowed. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  // Answers of a quiz and of DNS.
  answer: ["src/lessons/format/lesson.ts", "src/ui/classroom/student.ts", "src/sim/wire/dns.ts"],
  answers: ["src/ui/classroom/teaching.ts", "src/sim/node/dns/"],
  answered: ["src/ui/lessons/question.tsx"],
  // Copying objects, files and text.
  copy: ["src/sim/", "src/world/", "src/ui/components/copy-text.ts"],
  // The kernel's promise type, and etcd's `ErrFutureRev`.
  future: ["src/sim/kernel/", "src/sim/etcd/errors.ts"],
  // Terms of API Priority and Fairness.
  seats: ["src/sim/apiserver/flow/"],
  hands: ["src/sim/apiserver/flow/"],
  // The scheduler's LeastAllocated, and the `kubarium/at-least` annotation.
  least: ["src/sim/scheduler/", "src/check/input/min-replicas.ts"],
  most: ["src/scene/why/workload.ts"],
  // Not an ordinary sense, but the name of a log in the class protocol, which must not change.
  desk: ["src/class/"],
};

const RULES = Object.entries(VOCABULARY).map(([words, advice]) => ({
  pattern: new RegExp(`\\b(?:${words})s?\\b`, "g"),
  advice,
}));

interface Name {
  readonly file: string;
  readonly name: string;
  readonly isExport?: boolean;
}

interface Violation extends Name {
  readonly word: string;
  readonly advice: string;
}

/** The exports, classes and class members of a file. A re-export counts only if it changes the name. */
function namesIn(file: string, source: string): Name[] {
  const parsed = parseSync(file, source);
  const names: Name[] = parsed.module.staticExports
    .flatMap(({ entries }) => entries)
    .filter(({ exportName, importName }) => exportName.name !== importName.name)
    .map(({ exportName }) => ({ file, name: exportName.name ?? "", isExport: true }));
  if (!/\bclass\b/.test(source)) return names;
  walk(parsed.program, (node) => {
    if (!/^Class(?:Declaration|Expression)$|(?:Method|Property)Definition$/.test(node.type)) return;
    const id = node["id"] ?? node["key"];
    if (isNode(id) && typeof id["name"] === "string") names.push({ file, name: id["name"] });
  });
  return names;
}

function violationsOf({ file, name }: Name): Violation[] {
  const words = (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).join(" ").toLowerCase();
  return RULES.flatMap(({ pattern, advice }) =>
    (words.match(pattern) ?? []).map((word) => ({ file, name, word, advice })),
  );
}

let declared: readonly Name[] = [];
let violations: readonly Violation[] = [];

beforeAll(() => {
  // The files under `sites` are named by the addresses that serve them.
  const code = FILES.filter((file) => /\.(?:tsx?|mjs|css)$/.test(file) && !file.includes("/sites/"));
  declared = code
    .filter((file) => /^src\/.*\.tsx?$/.test(file))
    .flatMap((file) => namesIn(file, textOf(file)));
  violations = [...code.map((file) => ({ file, name: file })), ...declared].flatMap(violationsOf);
}, 120_000);

it("uses standard terms in paths, exports, classes and class members", () => {
  const rejected = violations
    .filter(({ file, word }) => !(EXCEPTIONS[word] ?? []).some((prefix) => file.startsWith(prefix)))
    .map(({ file, name, word, advice }) => `${file}: replace "${word}" in ${name} with ${advice}`);
  expect(rejected).toEqual([]);
});

it("has no stale exceptions", () => {
  const stale = Object.entries(EXCEPTIONS).flatMap(([allowed, prefixes]) =>
    prefixes
      .filter((prefix) => !violations.some(({ file, word }) => word === allowed && file.startsWith(prefix)))
      .map((prefix) => `${allowed} in ${prefix}`),
  );
  expect(stale).toEqual([]);
});

it.each(["Cluster", "Future", "World", "Outcome"])("exports at most one %s", (generic) => {
  const files = declared
    .filter(({ name, isExport }) => isExport === true && name === generic)
    .map(({ file }) => file);
  expect(files.length > 1 ? files : []).toEqual([]);
});

it.each([
  ["export const MOST_PODS = 1, madeUpName = 2;", ["most", "made up"]],
  ["export interface HTTPDoors {}", ["doors"]],
  ["class Scout { #heard = 1; get asking() { return 1; } }", ["scout", "heard", "asking"]],
  ['export { a as told, said } from "./b";', ["told"]],
  ["export const task = 1, liveness = 2, rollingUpdate = 3, template = 4; const deed = 5;", []],
])("finds the rejected words in %s", (source, words) => {
  const found = namesIn("src/a.ts", source).flatMap(violationsOf);
  expect(found.map(({ word }) => word)).toEqual(words);
});
