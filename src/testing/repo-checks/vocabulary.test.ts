/** Keeps informal words out of paths, exports, classes, properties, CSS names and the openings of comments. */
import { parseSync, type ParseResult } from "vite";
import { beforeAll, expect, it } from "vitest";
import { FILES, isNode, isProduct, placeOf, textOf, walk, type SyntaxNode } from "./source-files";

/** Each rejected word, as a pattern without the final "s", and the terms to use instead. */
const VOCABULARY: Readonly<Record<string, string>> = {
  deed: "action, command or stub behavior",
  door: "handler, subresource, listener or firewall rule",
  "tell(ing|er)?|told|say(ing)?|said|lore": "caption, narrate, emit or report",
  "lived?|living|life": "run or replay",
  late: "lazy",
  speech: "protocol",
  "wish(es|ed)?": "desired state",
  "future|fate|fared?|faring|wondering": "scenario, fault or availability",
  "(ask|answer)(ed|ing|er)?": "request or response",
  "hear(d|ing|er)?": "listener, subscribe or reachable",
  "(made|makes?|making) up|meant|given": "synthetic, resolved or input",
  "most|least|usual|patience": "max, min, default or timeout",
  "catalog(ue)?": "list, registry or inventory, unless it has incidents",
  "copy|copies": "replica or cache",
  "complain(t|ed|ing)?|troubled?|mishap|slip|ground": "error, failure, mistake or reason",
  "errand|hands|standing|room|house": "run-once container, actors, health, capacity or module",
  "company|companies|(scout|film|travell?)(ed|ing|er)?|chronicle|spare|desk|road": "a name for its job",
  "shelf|shelves|pocket|doings|keeper|roll|seat|bell": "a name for its job",
};

const CATALOG_PATHS = [
  "src/app/i18n/",
  "src/app/lessons/",
  "src/app/ui/core/incidents/",
  "src/app/ui/core/navigation/",
  "src/app/ui/core/progress/",
  "src/app/ui/learn/incidents/",
  "src/app/ui/learn/units/",
  "src/app/ui/teach/homework/",
  "src/cli/check/incidents/",
  "src/shared/contracts/assignment.ts",
  "src/testing/incidents/",
  // Its flag `--catalog`.
  "src/tools/terminal/programs/journalctl.ts",
];

/** Words in their ordinary sense, each with the path prefixes where it is allowed. */
const EXCEPTIONS: Readonly<Record<string, readonly string[]>> = {
  // Answers of a quiz and of DNS.
  answer: [
    "src/app/lessons/format/lesson.ts",
    "src/app/ui/learn/panel/answers.tsx",
    "src/app/ui/teach/classroom/student.ts",
    "src/machine/wire/dns.ts",
    "src/shared/contracts/slides.ts",
  ],
  answers: [
    "src/app/ui/learn/panel/answers.tsx",
    "src/app/ui/views/slide/",
    "src/app/ui/teach/classroom/teaching.ts",
    "src/kubernetes/node/dns/",
  ],
  // Catalogs of incidents.
  catalog: CATALOG_PATHS,
  catalogs: ["src/app/ui/core/incidents/", "src/app/ui/teach/homework/"],
  // The name of a service of the Sock Shop.
  catalogue: ["src/world/online-boutique/shop.ts"],
  // Copying objects, files and text.
  copy: [
    "src/machine/",
    "src/kubernetes/",
    "src/tools/",
    "src/cluster/",

    "src/world/",
    "src/app/ui/core/components/copy-text.ts",
  ],
  // The kernel's promise type, and etcd's `ErrFutureRev`.
  future: ["src/machine/kernel/", "src/kubernetes/etcd/errors.ts"],
  // Terms of API Priority and Fairness.
  seats: ["src/kubernetes/apiserver/flow/"],
  hands: ["src/kubernetes/apiserver/flow/"],
  // The scheduler's LeastAllocated, and the `kubarium/at-least` annotation.
  least: ["src/kubernetes/scheduler/", "src/cli/check/input/min-replicas.ts"],
  most: ["src/scene/why/workload.ts"],
  // Not an ordinary sense, but the name of a log in the class protocol, which must not change.
  desk: ["src/app/class/"],
};

/** Folders whose property names are checked. */
const PROPERTY_SCOPE =
  /^src\/(?:shared\/(?:pki|http|time)|machine|kubernetes|tools|cluster|testing\/harness|app\/(?:ui|i18n))\//;

/** Exact names of properties and CSS classes, each with the path prefixes under `src/` where it is allowed. */
const ALLOWED_NAMES: readonly (readonly [names: string, ...prefixes: string[]])[] = [
  // A student's first answer, as results store it.
  ["answer", "app/ui/learn/incidents/incident-actions.ts"],
  // Answers of a quiz.
  ["answer answers", "app/ui/learn/lessons/"],
  ["answers", "app/ui/teach/export/handout-sections.ts", "app/i18n/*/exporting.ts"],
  [
    "answers",
    "app/ui/teach/deck/json-deck.ts",
    "app/ui/teach/deck/written-moment.ts",
    "app/i18n/*/format-problems.ts",
  ],
  ["answered show-answers", "app/ui/teach/classroom/"],
  ["answered", "app/i18n/*/console.ts"],
  ["answeredNews", "app/i18n/*/classroom.ts"],
  ["no-answers right-answers same-answer", "app/i18n/*/format-problems.ts"],
  [".slide-answers", "app/ui/views/slide/"],
  ["asked answered answers", "app/ui/teach/deck/voting.ts"],
  // The answer section of a DNS response.
  ["answer", "machine/userland/tools/dns-tools.ts", "app/i18n/*/inside/request.ts"],
  // Copying to the clipboard.
  [
    "copy",
    "app/i18n/*/exporting.ts",
    "app/i18n/*/menus.ts",
    "app/i18n/*/persistence.ts",
    "app/i18n/*/scenarios.ts",
    "app/i18n/*/twin.ts",
  ],
  ["copyLink", "app/i18n/*/lessons.ts"],
  // The controller exercise that copies ConfigMaps.
  ["copies", "app/i18n/*/controller-editor.ts"],
  [
    "copy-as-source copy-differs copy-extra-key copy-missing copy-only copy-unwanted",
    "app/i18n/*/controller-tests.ts",
  ],
  // Upstream's term for the stored object in apply and diff.
  [
    "live",
    "kubernetes/api/fields/apply.ts",
    "kubernetes/apiserver/registry/apply.ts",
    "tools/kubectl/commands/diff/",
  ],
  ["live", "app/ui/panels/inspector/forms/yaml-editor.tsx"],
  // The kind of a fact, which feeds the run's hash.
  ["answer", "cluster/facts.ts"],
  // Stored in sessionStorage to resume a lesson.
  ["asked road", "app/ui/learn/lessons/resume-state.ts"],
  ["mishaps", "app/ui/learn/lessons/lesson-navigator.ts"],
  ["said", "app/ui/core/moves/moves.ts"],
  // Members of messages in the class protocol.
  ["deed", "app/ui/teach/classroom/class-channel.ts", "app/ui/pages/speaker-window/console-store.ts"],
  ["desk", "app/ui/teach/classroom/class-channel.ts"],
  ["say", "app/ui/teach/classroom/teaching.ts"],
  ["told", "app/ui/core/navigation/serialize.ts"],
  // Public through `kubarium.scene()`.
  ["ask", "app/i18n/*/views.ts"],
  ["no-answer woke-late", "app/i18n/*/story.ts"],
  // Identifiers in the library's results and in `--json`.
  ["one-copy rolls-on said", "app/i18n/*/scenarios.ts"],
  ["both-copies", "app/i18n/*/controller-tests.ts"],
  ["two-copies", "app/i18n/*/controller-tests.ts", "app/i18n/controller-tests.ts"],
  // Values of `data-*` attributes.
  ["room", "app/ui/core/actions/situations.ts", "app/i18n/*/menus.ts"],
  ["copy", "app/i18n/*/inside/controller.ts", "app/i18n/*/inside/proxy.ts"],
  ["late", "app/i18n/*/inside/etcd.ts", "app/ui/views/shared/masters/model.ts"],
  ["answer", "app/ui/views/sequence/mermaid.ts", "app/i18n/*/sequence.ts"],
  // Members and union values of views that `scene` declares.
  ["copies", "app/ui/views/inside/etcd/stations.ts"],
  ["answered", "app/ui/views/inside/proxy/stations.ts", "app/i18n/*/inside/proxy.ts", "app/i18n/*/why.ts"],
  ["no-answer", "app/i18n/*/why.ts", "app/i18n/why.ts"],
  ["ask-vote", "app/i18n/*/sequence.ts"],
];

const ALLOWANCES = ALLOWED_NAMES.flatMap(([names, ...prefixes]) =>
  names.split(" ").flatMap((name) => prefixes.map((prefix) => ({ name, prefix }))),
);

/** Openings that paraphrase a comment's subject instead of naming it. */
const VAGUE_OPENING = /^[\s*]*(?:What(?:ever)?|Who(?:m|se|ever)?|So (?:many|much|long|often))\b/;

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

/** The name that a class, member or property declares, unless it is computed. */
function declaredName(node: SyntaxNode): string | undefined {
  const id = node["id"] ?? node["key"];
  const name = isNode(id) && node["computed"] !== true ? (id["name"] ?? id["value"]) : undefined;
  return typeof name === "string" ? name : undefined;
}

/**
 * The exports, classes, class members and properties of a file. A re-export counts only if it changes the name.
 * Object literals in tests are skipped, since they hold sample data.
 */
function namesIn(file: string, source: string, parsed = parseSync(file, source)): Name[] {
  const names: Name[] = parsed.module.staticExports
    .flatMap(({ entries }) => entries)
    .filter(({ exportName, importName }) => exportName.name !== importName.name)
    .map(({ exportName }) => ({ file, name: exportName.name ?? "", isExport: true }));
  const checksProperties = PROPERTY_SCOPE.test(file);
  if (!checksProperties && !/\bclass\b/.test(source)) return names;
  const checksLiterals = checksProperties && isProduct(file);
  const members: SyntaxNode[] = [];
  walk(parsed.program, (node) => {
    if (/^Class(?:Declaration|Expression)$|(?:Method|Property)Definition$/.test(node.type))
      members.push(node);
    if (checksProperties && /^TS(?:Method|Property)Signature$/.test(node.type)) members.push(node);
    if (checksLiterals && node.type === "ObjectExpression" && Array.isArray(node["properties"]))
      members.push(...node["properties"].filter(isNode));
  });
  const unique = new Set(members.flatMap((node) => declaredName(node) ?? []));
  return [...names, ...[...unique].map((name) => ({ file, name }))];
}

const CSS_COMMENT = /\/\*(.*?)\*\//gs;

/** The classes, custom properties and animations of a stylesheet. */
function cssNamesIn(file: string, source: string): Name[] {
  const code = source.replaceAll(CSS_COMMENT, "").replaceAll(/"[^"]*"/g, "");
  return [...new Set(code.match(/(?:\.|--|@keyframes )[a-z][\w-]*/g))].map((name) => ({ file, name }));
}

/** The locations of comments with a vague opening. Consecutive line comments count as one comment. */
function vagueCommentsIn(file: string, source: string, { comments }: ParseResult): string[] {
  return comments
    .filter(({ type, value, start }, i) => {
      const previous = comments[i - 1];
      const isContinuation =
        type === "Line" && previous?.type === "Line" && /^\n *$/.test(source.slice(previous.end, start));
      return !isContinuation && VAGUE_OPENING.test(value);
    })
    .map(({ start }) => placeOf(file, source, start));
}

function vagueCssCommentsIn(file: string, source: string): string[] {
  return [...source.matchAll(CSS_COMMENT)]
    .filter(([, text = ""]) => VAGUE_OPENING.test(text))
    .map(({ index }) => placeOf(file, source, index));
}

/** In a prefix, `*` stands for the folder of any language. */
function allows(allowance: (typeof ALLOWANCES)[number], { file, name }: Name): boolean {
  const path = file.replace(/^src\/app\/i18n\/\w+\//, "src/app/i18n/*/");
  return name === allowance.name && path.startsWith(`src/${allowance.prefix}`);
}

function violationsOf({ file, name }: Name): Violation[] {
  const words = (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).join(" ").toLowerCase();
  return RULES.flatMap(({ pattern, advice }) =>
    (words.match(pattern) ?? []).map((word) => ({ file, name, word, advice })),
  );
}

const declared: Name[] = [];
const vagueComments: string[] = [];
let violations: readonly Violation[] = [];

beforeAll(() => {
  // The files under `sites` are named by the addresses that serve them.
  const code = FILES.filter((file) => /\.(?:tsx?|mjs|css)$/.test(file) && !file.includes("/sites/"));
  for (const file of code.filter((path) => /^(?:src|e2e)\//.test(path))) {
    const source = textOf(file);
    if (file.endsWith(".css")) {
      declared.push(...cssNamesIn(file, source));
      vagueComments.push(...vagueCssCommentsIn(file, source));
    } else {
      const parsed = parseSync(file, source);
      if (file.startsWith("src/")) declared.push(...namesIn(file, source, parsed));
      vagueComments.push(...vagueCommentsIn(file, source, parsed));
    }
  }
  violations = [...code.map((file) => ({ file, name: file })), ...declared].flatMap(violationsOf);
}, 120_000);

it("uses standard terms in paths, exports, classes, properties and CSS", () => {
  const rejected = violations
    .filter(({ file, word }) => !(EXCEPTIONS[word] ?? []).some((prefix) => file.startsWith(prefix)))
    .filter((violation) => !ALLOWANCES.some((allowance) => allows(allowance, violation)))
    .map(({ file, name, word, advice }) => `${file}: replace "${word}" in ${name} with ${advice}`);
  expect(rejected).toEqual([]);
});

it('has no comments that open with "What", "Who" or "So many"', () => {
  expect(vagueComments).toEqual([]);
});

it("has no stale exceptions", () => {
  const stale = Object.entries(EXCEPTIONS).flatMap(([allowed, prefixes]) =>
    prefixes
      .filter((prefix) => !violations.some(({ file, word }) => word === allowed && file.startsWith(prefix)))
      .map((prefix) => `${allowed} in ${prefix}`),
  );
  expect(stale).toEqual([]);
  expect(ALLOWANCES.filter((allowance) => !violations.some((found) => allows(allowance, found)))).toEqual([]);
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

it.each([
  ["src/app/ui/a.ts", ["deed", "tell", "said", "answer", "speech"]],
  ["src/cluster/a.test.ts", ["deed", "tell"]],
  ["src/scene/a.ts", []],
])("checks the properties that are in scope for %s", (file, words) => {
  const source = `interface A { deed: 1; tell(): void }
    const { given } = { said: 1, "no-answer": 2, speech, [door]: 3, ...told };`;
  const found = namesIn(file, source).flatMap(violationsOf);
  expect(found.map(({ word }) => word)).toEqual(words);
});

it("finds rejected words in CSS names, but not in attributes, strings or comments", () => {
  const source = '/* .told */ a.desk-head[data-fare=".said"] { --most-width: 1px } @keyframes late {}';
  const found = cssNamesIn("src/a.css", source).flatMap(violationsOf);
  expect(found.map(({ word }) => word)).toEqual(["desk", "most", "late"]);
});

it.each([
  ["/** What is left. */", [1]],
  ["/**\n * So many pods.\n */\nf(); // Whoever calls.", [1, 4]],
  ["// Größe.\n\n// Who calls.", [3]],
  ["// Opens the panel\n// What if.", []],
  ['/** Whole seconds. */ f("// What"); // "What if" results.', []],
])("finds the vague openings in %j", (source, lines) => {
  expect(vagueCommentsIn("a.ts", source, parseSync("a.ts", source))).toEqual(
    lines.map((line) => `a.ts:${line}`),
  );
});

it("finds vague openings in CSS comments", () => {
  expect(vagueCssCommentsIn("a.css", "/* The header. */\n/* What is hidden. */")).toEqual(["a.css:2"]);
});
