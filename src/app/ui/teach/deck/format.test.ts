import { expect, it } from "vitest";
import { isDeck } from "../../../../shared/contracts/deck-header";
import { problemText } from "../../../i18n/format-problems";
import { parseDeck } from "./deck-list";
import example from "../../../lessons/deck/testdata/self-healing.txt?raw";

const block = (name: string, text: string): string => `\`\`\`${name}\n${text}\n\`\`\`\n`;
const messagesOf = (file: string): string[] => {
  const deck = parseDeck(file);
  return [deck, ...deck.slides].flatMap(({ problems }) =>
    problems.map((one) => `${one.line}: ${problemText(one)}`),
  );
};

it("reads a text slide, and a slide with a picture", () => {
  const { title, slides } = parseDeck(example);
  expect([title, isDeck(example), messagesOf(example)]).toEqual(["Self-healing", true, []]);
  expect(slides).toMatchObject([
    {
      title: "Today",
      body: { markdown: "- What a controller compares\n- Why a deleted pod is replaced", isTitle: false },
    },
    {
      minutes: 3,
      body: undefined,
      notes: "Ask who noticed the missing pod.",
      prose: "This prose is for the handout.",
      question: { answers: ["Two", "Three"], right: 1 },
      picture: {
        show: { view: { view: "loops" } },
        yaml: [{ kind: "deployment", name: "web", fields: ["replicas"] }],
      },
      script: {
        cluster: { masters: 1, workers: 2 },
        setup: [{ kind: "let" }],
        played: [{ kind: "typed" }, { seconds: 20 }],
      },
      steps: [
        { at: { kind: "start" }, text: { sentence: "The Deployment asks for three replicas.", more: "" } },
        { at: { key: "pods-created" }, text: undefined },
        { at: { kind: "end" }, claims: ["web.ready is 3"], picture: { show: { view: { view: "objects" } } } },
      ],
    },
  ]);
});

const withoutLines = (file: string): unknown =>
  JSON.parse(
    JSON.stringify(parseDeck(file), (name, value) =>
      ["lines", "moveRows"].includes(name) || (name === "row" && value !== null) ? undefined : value,
    ),
  );

it.each<[string, (file: string) => string]>([
  ["CRLF", (file) => file.replaceAll("\n", "\r\n")],
  ["CR", (file) => file.replaceAll("\n", "\r")],
  ["a byte order mark", (file) => `\uFEFF${file}`],
  ["tabs", (file) => file.replaceAll(/^ {2}/gm, "\t").replaceAll(/^(show|yaml|minutes): /gm, "$1:\t")],
  ["~~~ fences", (file) => file.replaceAll("```", "~~~")],
  ["* bullets", (file) => file.replaceAll(/^- (?=[[a-z])/gm, "* ")],
  ["[X]", (file) => file.replace("[x]", "[X]")],
  ["--- between slides", (file) => `${file.replace("\n## A", "\n---\n\n## A")}\n---\n`],
  ["--- without an empty line", (file) => file.replace("\n\n## A", "\n---\n## A")],
  [
    "capitalized lines",
    (file) => file.replace("show:", "Show:").replace("- start", "- Start").replace("kind:", "Kind:"),
  ],
  ["head lines after the prose", (file) => `${file.replace("minutes: 3\n", "")}\nminutes: 3\n`],
  ["trailing spaces", (file) => file.replaceAll(/^(?!- W|This).+$/gm, "$& ")],
])("reads the same deck with %s", (_, change) => {
  expect(withoutLines(change(example))).toEqual(withoutLines(example));
  expect(isDeck(change(example))).toBe(true);
});

it.each([
  ["```steps", "```stpes", '35: unknown block "stpes"; did you mean "steps"?'],
  ["show: loops", "show: lops", /^15: "show" expects .*objects.*did you mean "loops"\?$/],
  ["show: loops", "shwo: loops", '15: unknown field "shwo"; did you mean "show"?'],
  ["show=objects", "show=object", /^39: .*did you mean "objects"/],
  ["show=objects", "shw=objects", '39: unknown option "shw=objects"; did you mean "show"?'],
  ["wait 20 s", "wiat 20 s", '32: unknown move "wiat 20 s"; did you mean "wait"?'],
  ["- pods-created", "- pod-created", '38: unknown caption "pod-created"; did you mean "pods-created"?'],
  ["- pods-created", "- start", /^38: only the first step can be "start"/],
  ["- pods-created", "- when", '38: "when" expects `web.ready is 3`'],
  ["- pods-created", "- same\n  $ kubectl delete pod x", /^39: .* is not a single read-only command/],
  ["- pods-created", "- when `kubectl get pods prints x`", /^38: .* cannot run a command/],
  ["[x]", "[ ]", "24: mark exactly one answer with [x]; found 0"],
  ["web.ready is", "web.redy is", /^39: .*did you mean "ready"/],
  ["minutes: 3", "minutes: soon", '17: "minutes" expects a number'],
  ["minutes: 3", "adds: etdc", /^17: .*did you mean "etcd"/],
  ["minutes: 3", "cluster: previous", /^17: there is no earlier slide/],
  ["wait 20 s", "wait 999 h", "31: a slide's waits must add up to less than 30 days"],
  ["## Today", "show: loops\n## Today", /^8: this belongs to no slide/],
])("names the line, and what was expected, if %s becomes %s", (from, to, message) => {
  const file = example.replace(from, to);
  expect(messagesOf(file)).toEqual([typeof message === "string" ? message : expect.stringMatching(message)]);
  expect(parseDeck(file).slides[0]!.problems).toEqual([]);
});

it("reads a step's targets, and keeps a sentence that begins like them", () => {
  const slideWith = (row: string): string =>
    `## A\nshow: loops\n\n${block("steps", `- start\n  Look.\n  ${row}`)}`;
  const stepWith = (row: string) => parseDeck(slideWith(row)).slides[0]?.steps[0];
  expect(stepWith("point: worker-2,  pod {pod}")).toMatchObject({
    point: ["worker-2", "pod {pod}"],
    text: { more: "" },
  });
  expect(stepWith("point: nothing is stored")).toMatchObject({
    point: [],
    text: { more: "point: nothing is stored" },
  });
  expect(messagesOf(slideWith("point: worker-2, wrokers"))).toEqual([expect.stringMatching(/^7: .*workers/)]);
});

it("needs only a heading, and keeps sentences and code as text", () => {
  const body = `Parts: a server and its clients\n\n${block("yaml", "show: all\n\n# not a heading")}`.trim();
  expect(
    parseDeck(`## Welcome\n\n# Week 2\n\nAda Lovelace\n\n## Terms\n\n${body}`).slides.map(
      (slide) => slide.body,
    ),
  ).toEqual([
    { markdown: "", isTitle: true },
    { markdown: "Ada Lovelace", isTitle: true },
    { markdown: body.replace("```yaml", "```"), isTitle: false },
  ]);
});

it("shows neither the end nor the prose after a question before the vote", () => {
  const question = block("question", "Why?\n- [ ] A\n- [x] B");
  const file = `## Quiz\nThink.\n${question}It is B.\n## Try\n${question}${block("steps", "- end\n  It is B.")}`;
  expect(parseDeck(file).slides).toMatchObject([
    { body: { markdown: "Think." }, prose: "It is B." },
    { steps: [{ at: { kind: "start" }, text: undefined }, { at: { kind: "end" } }] },
  ]);
});

it("reports a pasted front matter, and a slide that continues one with errors", () => {
  expect(messagesOf(`## A\n${example}`)).toEqual([expect.stringMatching(/^4: these settings/)]);
  expect(messagesOf("## A\nshow: x\n## B\ncluster: previous")[1]).toMatch(
    /^4: the slide that this one continues/,
  );
});

it("continues the nearest earlier slide with a title, and reports a title that none has", () => {
  const slide = (title: string, seconds: number): string =>
    `## ${title}\n${block("setup", `wait ${seconds} s`)}`;
  const file = `${slide("It’s: one", 1)}${slide("It’s: one", 2)}${slide("Two", 3)}## Last\ncluster: from It’s: one\n`;
  expect(parseDeck(file).slides[3]).toMatchObject({
    problems: [],
    continues: { index: 1, row: 1, isNamed: true },
    script: { earlier: [{ setup: [{ seconds: 2 }] }] },
  });
  expect(messagesOf(`## A\ncluster: from Two\n${slide("Two", 3)}`)).toEqual([
    expect.stringMatching(/^2: this slide continues the cluster of "Two", but no slide above it/),
  ]);
});

it("continues a cluster past a text slide, for at most four slides", () => {
  const next = `## Next\ncluster: previous\n${block("do", "add worker")}`;
  const file = `## First\n${block("setup", "wait 1 s")}## Text\n${next.repeat(4)}`;
  expect(parseDeck(file).slides.map(({ script }) => script.earlier.length)).toEqual([0, 0, 1, 2, 3, 0]);
  expect(messagesOf(file)).toEqual([expect.stringMatching(/^22: at most 4 slides/)]);
});

it.each([
  ["## Slide\n".repeat(101), "101: a deck can have at most 100 slides"],
  [example.replace("format: 1", "format: 2"), "2: format 2 is not supported; use format 1"],
  [example.replace("kind: deck", "kind: lesson"), '3: "kind" expects deck'],
])("refuses a file that it cannot present: %#", (file, message) => {
  expect([parseDeck(file).isRefused, parseDeck(file).slides, messagesOf(file)]).toEqual([
    true,
    [],
    [message],
  ]);
});

// A quadratic parser would time out on these inputs.
it.each(["- a\n", "` ", "- ", "show: x\n", "<<a\n$ ", "\t", "```\n"])(
  "reads %j, repeated, quickly",
  (piece) => {
    for (const name of ["steps", "do", "question", "buttons", "text"])
      expect(
        parseDeck(`## A\n${piece.repeat(5000)}\n${block(name, piece.repeat(5000))}`).slides,
      ).toHaveLength(1);
  },
);
