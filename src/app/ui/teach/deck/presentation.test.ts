import { beforeEach, expect, it, vi } from "vitest";
import { isLayerOpen, openLayer, showDiagram } from "../../core/navigation/navigation";
import { resumePresenting, suspendPresenting, togglePresenting, useUi } from "../../core/settings/ui-store";
import type { SavedSource } from "../../core/session/cluster-source";
import { step } from "../../core/playback/tracks";
import { listDeck, listedDeck, putDeck, showOpenedDeck, type DeckSlide } from "./deck-list";
import { leaveDeck, presentDeck, previewSlide, showMomentAt } from "./presentation";
import { usePresentation } from "./presentation-store";

const worker = vi.hoisted(() => {
  vi.stubGlobal("BroadcastChannel", vi.fn());
  vi.stubGlobal("matchMedia", () => ({ matches: true }));
  return { slow: "", recorded: [] as string[], finish: (): void => undefined };
});

vi.mock("idb-keyval", () => ({ createStore: vi.fn(), get: vi.fn() }));
vi.mock("../../core/session/worker-connection", () => ({ sendToWorker: async () => undefined }));
vi.mock("../../core/session/session-startup", () => ({
  currentConfig: () => ({}),
  startCluster: async () => undefined,
  async openCluster({ text }: SavedSource) {
    if (text === "damaged") throw new Error(text);
  },
}));

vi.mock("./slide-moments", async () => {
  const { viewOf } = await import("./view-data");
  const { SeekCancelledError } = await import("../../../worker/client/client");
  const knownMoment = ({ id, title }: DeckSlide) => ({
    id,
    title,
    session: title,
    notes: "",
    time: 5,
    view: viewOf({}),
    origin: "own",
    outline: "",
  });
  const loadRecorded = (slide: DeckSlide, signal?: AbortSignal) =>
    new Promise((resolve, reject) => {
      const finish = (): void => resolve(knownMoment(slide));
      if (slide.title !== worker.slow) return finish();
      worker.finish = finish;
      signal?.addEventListener("abort", () => reject(new SeekCancelledError()));
    });
  const completeRecording = (slide: DeckSlide, signal: AbortSignal) => {
    worker.recorded.push(slide.title);
    return loadRecorded(slide, signal);
  };
  return {
    knownMoment,
    loadRecorded,
    completeRecording,
    keyOf: ({ title }: DeckSlide) => title,
    isRecorded: async () => true,
  };
});

const deckOf = (...titles: string[]) => ({
  text: titles.map((title) => `## ${title}\n`).join(""),
  attachments: {},
});
const talk = deckOf("a", "b", "c", "damaged");
const shown = (): string | undefined => usePresentation.getState().shown?.title;
vi.useFakeTimers();
const settle = (ms = 10): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

beforeEach(async () => {
  worker.slow = "";
  await leaveDeck();
  showOpenedDeck("talk", talk, "own");
  await showMomentAt(0);
});

async function stepToUnpreparedMoment(): Promise<void> {
  worker.slow = "b";
  step(1);
  await settle();
  expect([shown(), usePresentation.getState().isSwitching]).toEqual(["a", true]);
}

it("keeps presses while the next moment is still being recorded", async () => {
  await stepToUnpreparedMoment();
  step(1);
  worker.finish();
  await settle();
  expect(shown()).toBe("c");
});

it("names the slides that it presents in their last working version", async () => {
  const titles = () => useUi.getState().toasts.map(({ title }) => title);
  await presentDeck();
  expect(titles().join()).not.toContain("have errors");
  putDeck({ ...listedDeck(), text: talk.text.replace("## b\n", "## b\nminutes: x\n") });
  await presentDeck();
  expect(titles()).toContain("These slides have errors: 2");
  togglePresenting();
});

it("records the deck from the nearest slide on, each once, and stops on exit", async () => {
  showOpenedDeck("long", deckOf("p", "q", "r", "s", "t", "u", "v"), "own");
  [worker.recorded, worker.slow] = [[], "p"];
  await showMomentAt(2);
  await settle(1000);
  expect(worker.recorded).toEqual(["s", "r", "t", "q", "u", "v", "p"]);
  await leaveDeck();
  await settle(1000);
  expect(worker.recorded).toHaveLength(7);
  worker.slow = "";
  showOpenedDeck("long", deckOf("p", "q", "r", "s", "t", "u", "v"), "own");
  await showMomentAt(2);
  await settle(1000);
  expect(worker.recorded.slice(7)).toEqual(["p"]);
});

it("previews only the editor's latest choice, without waiting for an earlier one", async () => {
  worker.slow = "b";
  const seen = new Set<string | undefined>();
  const unsubscribe = usePresentation.subscribe(() => seen.add(shown()));
  const [, b, c] = listedDeck().slides;
  const first = previewSlide(b!.id).catch(() => undefined);
  await settle();
  await Promise.all([first, previewSlide(c!.id)]);
  unsubscribe();
  expect([...seen]).toEqual(["a", "c"]);
});

it("exits without waiting for that moment", async () => {
  await stepToUnpreparedMoment();
  await leaveDeck();
  expect(shown()).toBeUndefined();
});

it("keeps a deck that was presented while the previous one was being left", async () => {
  await presentDeck(1);
  await Promise.all([leaveDeck(), presentDeck(2)]);
  await settle();
  expect([shown(), useUi.getState().present]).toEqual(["c", true]);
});

it("does not leave a changed moment by key outside projector mode", async () => {
  showDiagram("loops");
  expect(step(1)).toBe("story");
  await settle();
  expect(shown()).toBe("a");
});

it("closes a lesson only if the moment opens", async () => {
  openLayer({ name: "lesson" });
  await expect(showMomentAt(3)).rejects.toThrow("damaged");
  expect(isLayerOpen("lesson")).toBe(true);
  await showMomentAt(2);
  expect(isLayerOpen("lesson")).toBe(false);
});

it("remembers where each deck was presented, but not where it was only looked at", async () => {
  await presentDeck(2);
  await leaveDeck();
  showOpenedDeck("other", deckOf("other-a", "other-b"), "own");
  await showMomentAt(1);
  await leaveDeck();
  await presentDeck();
  expect(shown()).toBe("other-a");
  await leaveDeck();
  showOpenedDeck("talk", talk, "own");
  await presentDeck();
  expect(shown()).toBe("c");
});

it("lists the user's deck again after a built-in one", async () => {
  putDeck({ id: "lecture", kind: "built-in", fileName: "Lecture", origin: "own", ...talk });
  listDeck("lecture");
  await presentDeck();
  expect(listedDeck().name).toBe("Lecture");
  await leaveDeck();
  expect(listedDeck().name).toBe("talk");
});

it.each([1, 2])("resumes the presented deck after %i quick rounds of Esc and F5", async (rounds) => {
  await presentDeck(1);
  showOpenedDeck("another deck is listed", deckOf(), "own");
  for (let round = 0; round < rounds; round++) {
    suspendPresenting(isLayerOpen("moment"));
    resumePresenting();
  }
  await settle();
  expect([shown(), useUi.getState().present]).toEqual(["b", true]);
});

it("does not resume the deck with the toggle of projector mode", async () => {
  await presentDeck(1);
  suspendPresenting(true);
  await settle();
  togglePresenting();
  await settle();
  expect(shown()).toBeUndefined();
});
