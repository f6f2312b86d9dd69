/** Plays each lecture against real clusters, and checks what each step claims. */
import { describe, expect, it, vi } from "vitest";
import { LECTURES, loadLectureText } from "../../lessons/units/lectures";
import { revealedParts } from "../../lessons/deck/reveal";
import { findLesson } from "../learn/lessons/lesson-registry";
import { parseDeck } from "../teach/deck/deck-list";
import { draftOf, readDraft } from "../teach/replay/draft";
import { deckOf, playSlide } from "./play-slide";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../teach/deck/recordings/store", () => import("./built-recordings"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

describe.each(LECTURES)("$name", async (lecture) => {
  const [english, german] = [await loadLectureText(lecture, "en"), await loadLectureText(lecture, "de")];
  const { slides } = parseDeck(english);
  const pictures = slides.filter(({ body }) => !body);

  it.each(pictures)("shows what the slide $id claims", async (slide) => {
    const { problems, steps, unmet } = await playSlide(english, slide.id);
    expect(problems).toBeUndefined();
    expect(steps).toHaveLength(slide.steps.length);
    expect(
      steps.filter(
        ({ text, beat, stepBody, question }) => !text && !beat && !stepBody && question?.state !== "asked",
      ),
    ).toEqual([]);
    expect(unmet).toEqual([]);
  });

  const planned = lecture.name === "containers" ? 30 : 45;
  it(`takes ${planned} minutes, and few enough presses`, () => {
    const shown = slides.filter(({ isSkipped }) => !isSkipped);
    expect(shown.reduce((sum, { minutes = 0 }) => sum + minutes, 0)).toBe(planned);
    const revealed = shown
      .flatMap((slide) => [slide, ...slide.steps])
      .flatMap(({ body }) => (body ? revealedParts(body) : []));
    const presses = shown.map(({ steps, question }) => Math.max(1, steps.length) + (question ? 1 : 0));
    expect(presses.reduce((sum, count) => sum + count, revealed.length)).toBeLessThanOrEqual(100);
  });

  it("opens with its title, its goals and the shop", () => {
    const [title, goals, shop] = slides[0]!.steps;
    expect([title?.body?.isTitle, goals?.body?.title]).toEqual([true, "Goals"]);
    // The shop is either named in a text, or runs.
    expect(shop?.body?.markdown ?? shop?.claims.join("\n")).toMatch(
      shop?.body ? /web.*api.*db/s : /\bdb\.believed is 1$/m,
    );
  });

  it("closes with links to its exercises", () => {
    const last = slides.findLast(({ isSkipped }) => !isSkipped)!;
    const body = last.steps.at(-1)?.body ?? last.body;
    const kinds = lecture.name === "architecture" ? ["lab"] : ["lesson", "incident"];
    expect(kinds).toContain(/\]\(\.\/\?(\w+)=/.exec(body?.markdown ?? "")?.[1]);
  });

  it("gives each picture an anchor, notes, prose, a description, a condition and an existing lesson", () => {
    // An opening without prose has no section in the article.
    const sections = pictures.filter((slide) => slide !== slides[0] || slide.prose);
    const incomplete = sections.filter(
      ({ id, notes, prose, alt, lesson, steps }) =>
        !(id && notes && prose && alt && findLesson(lesson) && steps.some(({ claims }) => claims.length > 0)),
    );
    expect(incomplete.map(({ title }) => title)).toEqual([]);
  });

  it("reads each slide back unchanged from the text that Change and replay shows", () => {
    const deck = deckOf(german);
    for (const { written } of deck.slides) {
      const { script, errors } = readDraft(draftOf(deck, written), written.script);
      expect({ script, errors }, written.title).toEqual({ script: written.script, errors: [] });
    }
  });

  it("has every text in German, with the same correct answers", () => {
    for (const [index, translated] of parseDeck(german).slides.entries()) {
      const slide = slides[index]!;
      for (const field of ["title", "prose", "notes", "alt"] as const)
        if (slide[field]) expect(["", slide[field]], slide.id).not.toContain(translated[field]);
      if (slide.body?.markdown) expect(translated.body?.markdown).not.toBe(slide.body.markdown);
      expect(translated.question?.right).toBe(slide.question?.right);
      const structureOf = ({ script, picture, steps, buttons }: typeof slide) => [
        ...[script, picture, buttons.map(({ move }) => move)],
        steps.map(({ text, body, row: _row, marks, ...step }) => [
          step,
          text !== undefined,
          body?.isTitle,
          body?.title !== undefined,
          marks?.map((mark) => mark.text),
        ]),
      ];
      expect(structureOf(translated)).toEqual(structureOf(slide));
    }
  });
});
