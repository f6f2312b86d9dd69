/** Plays the lecture against real clusters, and checks what each step claims. */
import { expect, it, vi } from "vitest";
import { holds, valueOf } from "../../lessons/judge/check-evaluator";
import { readCondition } from "../../lessons/format/condition";
import { readMoves } from "../../lessons/format/move";
import { ProblemCollector } from "../../lessons/format/problem";
import german from "../../lessons/lecture/de.md?raw";
import english from "../../lessons/lecture/en.md?raw";
import { readLecture } from "../../lessons/lecture/read-lecture";
import { timelineOf } from "../../lessons/lecture/timeline";
import { readDeck, writeDeck } from "../teach/deck/deck-file";
import { momentsOfLecture } from "../teach/lecture/moments";
import { slideIndexOf } from "../teach/lecture/slide-number";
import { findLesson } from "../learn/lessons/catalog";
import { sceneNow } from "../core/moves/moves";
import { lookAtTime } from "../core/playback/time-navigation";
import { openMoment } from "../core/session/moment";
import { showMomentStep, stepsOfMoment } from "../core/playback/moment-steps";
import { startSession } from "../core/session/session-startup";
import { sendToWorker } from "./same-thread";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const lecture = readLecture(english);
const { slides } = lecture;
const moments = momentsOfLecture(lecture);
let started: Promise<void> | undefined;

async function open(id: string, deck = moments) {
  await (started ??= startSession(slides[0]!.cluster));
  const index = slides.findIndex((slide) => slide.id === id);
  const moment = deck[index]!;
  await openMoment(moment);
  const steps = stepsOfMoment(moment);
  // A question after the slide's own sentences is a step that the source does not list.
  const listed = moment.text && moment.question ? steps.toSpliced(1, 1) : steps;
  const show = (step: number) => {
    showMomentStep(moment, listed, step, { index, count: moments.length });
    return sceneNow();
  };
  return { steps: listed, show };
}

it.each(slides)("shows what the slide $id claims", async (slide) => {
  const { steps, show } = await open(slide.id);
  expect(steps).toHaveLength(slide.steps.length);
  expect(steps.filter(({ text, beat, question }) => !text && !beat && question?.state !== "asked")).toEqual(
    [],
  );
  const begin = show(0);
  expect(begin.openedAt).toBeLessThanOrEqual(timelineOf(slide).entries[0]!.at);
  for (const [index, { claims }] of slide.steps.entries())
    for (const claim of claims) {
      const check = (scene: typeof begin) => {
        const context = { begin, scene, names: {}, outputOf: () => undefined };
        expect
          .soft(holds(claim, context), `step ${index}: ${claim.text}, but is ${valueOf(claim.left, context)}`)
          .toBe(true);
      };
      const shown = show(index);
      check(shown);
      if (claim.when.kind !== "always") continue;
      for (let time = begin.time; time < shown.time; time += 2e6) {
        lookAtTime(time);
        check(sceneNow());
      }
    }
});

it("detects the failed worker after about 50 s, and evicts its pod 5 minutes later", async () => {
  const { steps } = await open("worker-failure");
  const secondsOf = (key: string) => steps.find(({ beat }) => beat?.key === key)!.at / 1e6;
  expect(Math.abs(secondsOf("node-silent") - secondsOf("power-lost") - 50)).toBeLessThan(10);
  expect(secondsOf("pods-evicted") - secondsOf("node-silent")).toBeCloseTo(300, -1);
});

it("sends the request through the load balancer and a node's rules, past the control plane", async () => {
  const { steps } = await open("services");
  const [trace] = await sendToWorker({ t: "traces" });
  expect(trace).toMatchObject({ ok: true, id: steps[1]!.view.tour!.trace });
  expect(trace!.hops.map(({ kind }) => kind)).toEqual(["load-balancer", "service", "pod"]);
  expect(JSON.stringify(trace)).not.toContain("master-1");
});

it("has a leader on each master", async () => {
  const { hosts } = (await open("masters")).show(1);
  const leading = Object.values(hosts).filter(({ processes }) =>
    processes.some(({ role }) => role === "leading"),
  );
  expect(leading.map(({ id }) => id)).toEqual(["master-1", "master-2", "master-3"]);
});

it("shows the scaling's write with two of three copies, although a failure follows", async () => {
  const { time } = (await open("election")).show(2);
  const view = await sendToWorker({ t: "inside", query: { component: "etcd", at: time } });
  const entry = view?.picture.kind === "etcd" ? view.picture.entries.at(-1) : undefined;
  expect(entry).toMatchObject({ kind: "Deployment", name: "web", leader: "master-2", state: "committed" });
  expect(entry!.copiesAtQuorum!.filter((state) => state === "stored")).toHaveLength(2);
});

it.each([
  ["rolling-update", ["web.rolling is yes", "web.pods is 3", "web.ready is 2", "users.ok is 100"]],
  [
    "masters",
    ["etcd.leader is master-2", "scheduler.leader is master-2", "controllers.leader is not master-1"],
  ],
  ["quorum", ["etcd.writes is yes"]],
])("gives the first button of %s the result that its prose describes", async (id, claims) => {
  const findings = new ProblemCollector();
  const pressed = slides.map((slide) => {
    if (slide.id !== id) return slide;
    const { moves, buttons, steps } = slide;
    const played = [...moves.played, ...readMoves(`${buttons[0]!.move}\nwait 40 s`, 1, findings)];
    return { ...slide, moves: { ...moves, played }, steps: [{ ...steps[0]!, at: "end" }] };
  });
  const scene = (await open(id, momentsOfLecture({ ...lecture, slides: pressed }))).show(0);
  const context = { begin: scene, scene, names: {}, outputOf: () => undefined };
  expect(claims.filter((claim) => !holds(readCondition(claim, 1, findings)!, context))).toEqual([]);
});

it("says that users are served only with the answer to the question about them", () => {
  const { view, plays } = moments.find(({ id }) => id === "lecture-quorum")!;
  expect([view, ...plays!.steps!.map((step) => step.view!)].map(({ status }) => Boolean(status))).toEqual([
    false,
    false,
    false,
    true,
  ]);
});

it("takes 45 minutes and at most 100 presses, and links to existing lessons", () => {
  expect(moments.reduce((sum, { minutes = 0 }) => sum + minutes, 0)).toBe(45);
  expect(
    slides.reduce((sum, { steps, question }) => sum + steps.length + (question ? 1 : 0), 0),
  ).toBeLessThan(100);
  expect(slides.filter(({ lesson }) => !findLesson(lesson))).toEqual([]);
});

it("has every text in German, with the same correct answers", () => {
  for (const [index, translated] of readLecture(english, german).slides.entries()) {
    const slide = slides[index]!;
    for (const field of ["title", "prose", "notes", "alt"] as const)
      expect(["", slide[field]]).not.toContain(translated[field]);
    expect(translated.question?.right).toBe(slide.question?.right);
  }
});

it("keeps its steps in a deck file", () => {
  const contentOf = (deck: typeof moments) => JSON.parse(writeDeck(deck));
  expect(contentOf(readDeck(writeDeck(moments), "own"))).toEqual(contentOf(moments));
  expect(contentOf(moments).moments[4].plays).toEqual(moments[4]!.plays);
});

it("opens the nearest slide for a number that does not exist", () => {
  const numbers = [null, "", "x", "-3", "0", "1", "6.7", "7)", "20", "21", "1e999"];
  expect(numbers.map((slide) => slideIndexOf(slide, 20))).toEqual([0, 0, 0, 0, 0, 0, 6, 6, 19, 19, 19]);
});
