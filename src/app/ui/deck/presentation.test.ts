import { beforeEach, expect, it, vi } from "vitest";
import { prepareMoment } from "../store/moment";
import { isLayerOpen, openLayer, showDiagram } from "../store/navigation";
import { step } from "../playback/tracks";
import { viewOf } from "./deck-file";
import { showOpenedDeck } from "./deck-store";
import type { DeckMoment } from "./edits";
import { leaveDeck, showMomentAt, usePresentation } from "./presentation";

const worker = vi.hoisted(() => {
  vi.stubGlobal("BroadcastChannel", vi.fn());
  vi.stubGlobal("matchMedia", () => ({ matches: true }));
  return { finish: (_isOpened: boolean): void => undefined };
});

vi.mock("idb-keyval", () => ({ createStore: vi.fn(), get: vi.fn() }));
vi.mock("../persistence/autosave", () => ({
  excludeFromAutosave: vi.fn(),
  suspendSession: async () => async () => undefined,
}));
vi.mock("../store/worker-connection", () => ({ sendToWorker: async () => undefined }));
vi.mock("../store/session-startup", () => ({
  allowsStandby: () => false,
  adoptSession: vi.fn(),
  openSession: (text: string) => (text === "damaged" ? Promise.reject(new Error(text)) : Promise.resolve()),
}));
vi.mock("../../worker/client/prepared-session", () => ({
  prepareSession() {
    const opened = new Promise<boolean>((resolve) => (worker.finish = resolve));
    const { finish } = worker;
    return { opened, discard: () => finish(false) };
  },
}));

const moments = ["a", "b", "c", "damaged"].map((id): DeckMoment => ({
  ...{
    id,
    title: id,
    session: id,
    notes: "",
    time: 5,
    view: viewOf({}),
    origin: "own",
    thumbnail: "",
    outline: "",
  },
}));
const shown = (): string | undefined => usePresentation.getState().shown?.id;
const settle = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

beforeEach(async () => {
  await leaveDeck();
  showOpenedDeck("talk", moments);
  await showMomentAt(0);
});

async function stepToUnpreparedMoment(): Promise<void> {
  void prepareMoment(moments[1]!);
  step(1);
  await settle();
  expect([shown(), usePresentation.getState().isSwitching]).toEqual(["a", true]);
}

it("ignores presses while the next moment is still being prepared", async () => {
  await stepToUnpreparedMoment();
  step(1);
  worker.finish(true);
  await settle();
  expect(shown()).toBe("b");
});

it("exits without waiting for that moment", async () => {
  await stepToUnpreparedMoment();
  await leaveDeck();
  expect(shown()).toBeUndefined();
});

it("does not leave a changed moment by key outside presenter mode", async () => {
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
