import { expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { fragmentOf } from "../../core/persistence/link";
import { listedDeck, showOpenedDeck } from "./deck-list";
import { readDeckFile, writeDeck } from "./deck-file";
import { keptMoment, readSessionBlock, sectionsOf, withoutSteps, type DeckMoment } from "./kept-slide";
import { viewOf } from "./view-data";

const session = JSON.stringify({
  version: 2,
  config: {},
  current: 0,
  lines: [{ time: 90e6, entries: [{}, {}] }],
});
const base: DeckMoment = {
  id: "",
  title: "Kept",
  notes: "",
  session,
  time: 40e6,
  view: viewOf({ diagram: { view: "loops" } }),
  origin: "external",
  thumbnail: "",
  outline: "[]",
};

async function open(text: string, origin: DeckMoment["origin"] = "external") {
  showOpenedDeck("kept", await readDeckFile(text, origin), origin);
  const { slides } = listedDeck();
  expect(slides.flatMap(({ written }) => written.problems)).toEqual([]);
  return Promise.all(
    slides.map(async ({ written, thumbnail, origin: own }) => ({
      ...keptMoment(written, await readSessionBlock(written.session!)),
      id: "",
      thumbnail,
      origin: own,
    })),
  );
}

it("writes a moment's words and steps as readable text", async () => {
  const inside = { path: "etcd", station: { station: 1 }, showsDetails: false };
  const steps = [
    { beat: "pods-created" },
    { time: 47_000_123, text: { sentence: "$ is a prompt.", more: "More." }, view: { inside } },
    { time: 90e6 },
  ];
  const question = { text: "Why?", answers: ["So", "Not so"], right: 0 };
  const { text } = await sectionsOf([
    { ...base, minutes: 2, notes: "Ask.", question, plays: { done: 1, steps } },
  ]);
  expect(
    text
      .replace(/#s=1\..+/, "DATA")
      .split("\n")
      .filter(Boolean),
  ).toEqual([
    ...["## Kept", "minutes: 2", "```question", "Why?", "- [x] So", "- [ ] Not so", "```"],
    ...[
      "```steps",
      "- start",
      "- pods-created",
      "- after 7.000123 s view=1",
      "  \\$ is a prompt.",
      "  More.",
      "- end",
      "```",
    ],
    ...["```session", "DATA", "```", "```say", "Ask.", "```"],
  ]);
});

const awkward = fc.constantFrom(
  "```",
  "```say",
  "~~~say",
  "'''",
  "## A",
  "- a",
  "#",
  "a #",
  "\\",
  "$ a",
  "yaml: a",
  "{a}",
  "• a",
  "---",
  "[x]",
);
const line = fc.oneof(awkward, fc.string({ maxLength: 12 })).map((text) => text.trim());
const lines = fc.array(line, { maxLength: 3 }).map((rows) => rows.join("\n").trim());
const optional = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 2 });
const words = optional(fc.record({ sentence: lines, more: line }));
const step = fc.record({
  beat: optional(fc.constantFrom("pods-created", "no-such-caption")),
  time: optional(fc.integer({ min: 39e6, max: 90e6 })),
  text: words,
  view: optional(fc.constantFrom({ gap: true }, { status: true }, { camera: { x: 1.5, y: 2, zoom: 0.123 } })),
});
const moment = fc.record({
  title: line,
  notes: lines,
  text: words,
  minutes: optional(fc.constantFrom(2, 0.5, 1 / 3)),
  question: optional(
    fc.record({
      text: lines,
      answers: fc.array(line, { minLength: 1, maxLength: 3 }),
      right: fc.constant(0),
    }),
  ),
  plays: optional(fc.record({ done: fc.nat(2), steps: optional(fc.array(step, { maxLength: 3 })) })),
  thumbnail: fc.constantFrom("", "data:image/png;base64,AAAA"),
});

it("gives back each JSON file that it opens", () =>
  fc.assert(
    fc.property(moment, async (changes) => {
      const file = writeDeck([{ ...base, ...changes }]);
      expect(JSON.parse(writeDeck(await open(file)))).toEqual(JSON.parse(file));
    }),
    { numRuns: 150 },
  ));

it("keeps the picture that was displayed, for a slide whose steps are removed", async () => {
  const still = { session, time: 50e6, view: base.view, outline: "[1]" };
  const { text } = await sectionsOf([{ ...base, still, plays: { done: 1 } }]);
  expect(withoutSteps((await open(text))[0]!)).toMatchObject({ ...still, plays: undefined });
});

it("opens a pasted link at its time and view, and never takes consent from the text", async () => {
  const link = await fragmentOf(session, { at: 45e6, selected: null, camera: null, gap: true });
  const text = `## Link\n\`\`\`session\nhttps://example.org/${link}\n\`\`\`\n`;
  expect(await open(text)).toMatchObject([{ session, time: 45e6, view: { gap: true }, origin: "external" }]);
  expect(await open(text, "own")).toMatchObject([{ origin: "own" }]);
  await expect(open(text.replace(/.{20}&at/, "&at"))).rejects.toThrow("incomplete");
});
