/** Changes a slide's moves and replays them, against a real cluster. */
import { beforeAll, expect, it, vi } from "vitest";
import { typeLine } from "../core/moves/lesson-shell";
import { step, topTrack } from "../core/playback/tracks";
import { currentScene, DEFAULT_CONFIG } from "../core/scene/cluster-store";
import { useBoard } from "../core/session/board";
import { startSession } from "../core/session/stage";
import { useSlide, type Slide } from "../core/session/slide";
import { listedDeck, showOpenedDeck } from "../teach/deck/deck-list";
import { presentDeck, resetMoment, showStepAt } from "../teach/deck/presentation";
import { knownMoment } from "../teach/deck/slide-moments";
import { currentEdit, replay } from "../teach/replay/replay";
import probes from "../teach/replay/testdata/probes.txt?raw";
import { findLecture, loadLectureText } from "../../lessons/units/lectures";

vi.hoisted(() => vi.stubGlobal("BroadcastChannel", undefined));
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../teach/deck/record-ahead", () => ({ recordAhead: vi.fn(), stopRecordingAhead: vi.fn() }));

const slide = (): Slide => useSlide.getState().slide!;
const captions = (): string[] => topTrack().steps.map(({ caption }) => `${caption.sentence} ${caption.more}`);

/** @returns each error with the text of its line */
async function change(from: string | RegExp, to: string): Promise<readonly string[]> {
  const edit = currentEdit()!;
  const text = edit.shown.replace(from, to);
  const errors = await replay(edit, text, new AbortController().signal);
  return errors.map(({ line, message }) => `${text.split("\n")[line - 1]} ${message}`);
}

beforeAll(async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 0 });
  showOpenedDeck("talk", { text: probes, attachments: {} }, "external");
  await presentDeck(0);
});

it("keeps the slide after a rejected manifest, and names the changed line", async () => {
  expect(await change("periodSeconds: 2", "periodSeconds: -1")).toEqual([
    expect.stringMatching(/periodSeconds: -1 .*This fails: .*Invalid value/),
  ]);
  expect(slide()).toMatchObject({ changes: undefined, caption: { sentence: "Written opening." } });
});

it("outlasts a wait that is now too short, and replaces the written words", async () => {
  const written = knownMoment(listedDeck().slides[0]!);
  expect(await change("periodSeconds: 2", "periodSeconds: 10")).toEqual([]);
  expect(slide()).toMatchObject({ step: 0, changes: ["periodSeconds: 2 → 10"], code: { kind: "yaml" } });
  expect(captions().at(-1)).toMatch(
    /api is no longer ready.* After [23]\d s; before the change, after [4-6]/,
  );
  expect(`${captions().join()} ${useBoard.getState().speakerNotes}`).not.toContain("Written");
  expect(topTrack().steps.length).toBeLessThanOrEqual(3);
  await showStepAt(Infinity);
  expect(slide()).toMatchObject({ question: null, problems: undefined });
  expect([listedDeck().text, knownMoment(listedDeck().slides[0]!)]).toEqual([probes, written]);
});

it("keeps the change after an interruption, until Reset", async () => {
  await typeLine("kubectl label pod api a=b");
  await showStepAt(1);
  expect(slide()).toMatchObject({ step: 1, changes: ["periodSeconds: 2 → 10"] });
  expect(currentEdit()?.shown).toContain("periodSeconds: 10");
  await resetMoment();
  expect(slide()).toMatchObject({ changes: undefined, caption: { sentence: "Written opening." } });
});

it("changes the default Deployment and the cluster, and forgets that on the next slide", async () => {
  await presentDeck(2);
  await change(/workers: 1([^]*)web to 3/, "workers: 2$1web to 1");
  expect(slide().changes).toEqual(["workers: 1 → 2", "scale web to 3 → 1"]);
  expect(currentScene()?.workloads["Deployment/default/web"]?.want).toBe(1);
  expect(currentScene()?.hosts).toHaveProperty("worker-2");
  await showStepAt(Infinity);
  step(1);
  await expect.poll(() => slide(), { timeout: 60_000 }).toMatchObject({ index: 3, changes: undefined });
  step(-1);
  await expect.poll(() => slide(), { timeout: 60_000 }).toMatchObject({ index: 2, changes: undefined });
});

it("says what no longer happens after a change in the slide that it continues", async () => {
  await presentDeck(1);
  expect(await change("spec:", "spec:\n  restartPolicy: Never")).toEqual([]);
  expect(slide()).toMatchObject({ changes: ["+ restartPolicy: Never"], problems: undefined });
  expect(captions().at(-1)).toMatch(/does not happen within \d+ s: The kubelet restarted/);
});

it("says what happened instead, and names a command that has no caption", async () => {
  const text = await loadLectureText(findLecture("storage")!, "en");
  showOpenedDeck("storage", { text, attachments: {} }, "external");
  await presentDeck(listedDeck().slides.findIndex(({ written }) => written.id === "delete-claim"));
  expect(await change("reclaimPolicy: Delete", "reclaimPolicy: Retain")).toEqual([]);
  expect(captions()[2]).toContain("kubectl delete pvc data-db-1");
  expect(captions().at(-1)).toContain("the data is kept");
});
