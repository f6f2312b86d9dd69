import { expect, it, vi } from "vitest";
import { planCapture, planStory } from "./sources";

const story = vi.hoisted(() => ({ length: 0 }));

vi.mock("../../core/playback/story", () => ({
  storyOf: () => ({ action: {}, beats: Array.from(story, (_, index) => ({ id: index + 1, at: index })) }),
}));
vi.mock("../../core/scene/displayed-scene", () => ({
  currentRecording: () => ({ after: (time: number) => ({ time, done: 0 }) }),
  sceneAtBeat: () => ({}),
}));
vi.mock("../../core/session/moment", () => ({ captureMoment: () => Promise.resolve({ view: {} }) }));
vi.mock("../../core/session/worker-connection", () => ({ sendToWorker: () => Promise.resolve("") }));
vi.mock("../../../i18n/views", () => ({ userActionText: () => "scale web to 4" }));
vi.mock("../deck/deck-store", () => ({
  loadVisibleDeck: () =>
    Promise.resolve({
      name: "talk.md",
      slides: ["a", "b", "c"].map((title) => ({ title, isSkipped: title === "b", presented: { steps: [] } })),
    }),
}));
vi.mock("../deck/slide-moments", () => ({ requireCurrent: vi.fn(), loadRecorded: vi.fn() }));

it.each([
  { length: 3, count: 3, last: [2, 3], omitted: 0 },
  { length: 60, count: 60, last: [59, 60], omitted: 0 },
  { length: 75, count: 60, last: [59, 75], omitted: 15 },
])("exports $count of an action's $length steps, including the last", async ({ length, ...expected }) => {
  story.length = length;
  const { beats, omitted } = await planStory();
  expect({ count: beats.length, last: beats.slice(-2).map(({ beat }) => beat.id), omitted }).toEqual(
    expected,
  );
});

it("exports a deck without its skipped slides, and allows none of its controllers", async () => {
  const { title, jobs } = await planCapture("deck", false);
  expect([title, ...jobs.map((job) => `${job.number} ${job.title}`)]).toEqual(["talk", "1 a", "3 c"]);
  const job = await jobs[1]?.load();
  expect(job).toMatchObject({ steps: "moment", position: { index: 2, count: 3 } });
  expect(await job?.requestConsent("export function reconcile() {}")).toBe("none");
});
