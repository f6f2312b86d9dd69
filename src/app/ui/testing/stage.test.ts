/** The features that replace the displayed cluster, in combination, against a real cluster. */
import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { itSampled, soakUnless } from "../../../testing/harness/soak";
import { fc } from "../../../testing/harness/property";
import { readLesson } from "../../lessons/format/read-lesson";
import { SeekCancelledError } from "../../worker/client/client";
import { writeController } from "../core/actions/write-controller";
import { keepOwnLab, readOwnLab } from "../core/labs/lab-source";
import { openLab } from "../core/labs/open-lab";
import { watchRun } from "../core/labs/watched-run";
import { openController } from "../core/navigation/controller";
import {
  closeLayer,
  isLayerOpen,
  openLayer,
  showDiagram,
  useNavigation,
} from "../core/navigation/navigation";
import { pause } from "../core/playback/controls";
import { DEFAULT_CONFIG, useCluster, workerFailed } from "../core/scene/cluster-store";
import { ownCatalogs, readOwnCatalog } from "../core/incidents/catalog-source";
import { openIncident } from "../core/incidents/open-incident";
import { allowUserCode, closeSandboxPrompt, sandboxHandler } from "../core/session/code-consent";
import { knownHistory } from "../core/session/session-history";
import { run, send } from "../core/session/session-transport";
import { useSlide } from "../core/session/slide";
import {
  beforeLeaving,
  enterStage,
  leaveStage,
  openSession,
  startSession,
  useStage,
} from "../core/session/stage";
import { stopPresenting, useUi, type Toast } from "../core/settings/ui-store";
import { leaveTests, showRun } from "../learn/controller-editor/tests/show-run";
import "../learn/controller-editor/tests/store";
import "../learn/incidents/incident-actions";
import { useIncident } from "../learn/incidents/incident-store";
import { lacksSetup, useLabCluster } from "../learn/labs/lab-cluster";
import { showSolution, useLab } from "../learn/labs/lab-store";
import { openLesson } from "../learn/lessons/player";
import { usePlayer } from "../learn/lessons/player-state";
import { inspectorTabsOf } from "../panels/inspector/inspector-tabs";
import { showOpenedDeck } from "../teach/deck/deck-list";
import { leaveDeck, presentDeck } from "../teach/deck/presentation";
import { usePresentation } from "../teach/deck/presentation-store";
import { markDisconnected } from "./same-thread";

vi.hoisted(() => vi.stubGlobal("BroadcastChannel", undefined));
vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../teach/deck/record-ahead", () => ({ recordAhead: vi.fn(), stopRecordingAhead: vi.fn() }));
vi.mock("../core/actions/inside-actions", () => ({ openInside: vi.fn() }));
vi.mock("../core/files/open-place", () => ({
  usesStorage: false,
  loadPlace: () => ({}),
  savePlace: vi.fn(),
}));
vi.mock("../core/incidents/check-in-worker", () => ({ checkInWorker: () => Promise.resolve({}) }));
vi.mock("../core/incidents/background-check", () => ({
  checkInBackgroundUntil: vi.fn(),
  followRun: vi.fn(),
  checkFollowedRun: () => Promise.resolve({}),
}));
vi.mock("../core/labs/worker-executor", () => ({
  labWorkerCount: () => 1,
  warmUpWorkers: () => Promise.resolve(),
  keepWorkersUntil: vi.fn(),
}));

/** Each cluster is recognized by its seed. */
const SEEDS = { own: 11, lesson: 12, lab: 13, deck: 14, "test-run": 15, "controller-test": 16, incident: 17 };
type Kind = Exclude<keyof typeof SEEDS, "own">;

const SMALL = { masters: 1, workers: 0, workload: "none", traffic: 0 } as const;
const fileOf = (seed: number, head: string[], ...rows: string[]): string =>
  ["---", ...head, `cluster: ${JSON.stringify({ ...SMALL, seed })}`, "---", ...rows].join("\n");
const HEAD = ["format: 1", "title: t", "minutes: 1"];
const GOAL = "- It runs `kubectl get pod web -o name is pod/web`";

const reading = readLesson(
  fileOf(SEEDS.lesson, HEAD, "Go.", "```check", "- Four run `web.ready is 4`", "```", "```do", "$ ls", "```"),
);
const loaded = readOwnLab({
  name: "lab.md",
  source: fileOf(
    SEEDS.lab,
    [...HEAD, "kind: lab"],
    "```file a.yaml",
    "#",
    "```",
    "## Run",
    "id: run",
    "```test",
    GOAL,
    "```",
  ),
});
if (!reading.ok || "problems" in loaded) throw new Error(JSON.stringify([reading, loaded]));
await keepOwnLab(loaded);
const catalog = readOwnCatalog({
  name: "incidents.md",
  source: fileOf(
    SEEDS.incident,
    [...HEAD, "kind: incidents"],
    "A pod runs.",
    ...["```setup", "$ kubectl create namespace shop", "```", "```test", GOAL, "```"],
    ...["## No pod", "id: no-pod", "level: easy", "topic: workloads"],
    ...["```setup", "wait 1 s", "```", "```symptom", "It is gone.", "```"],
    ...["```cause", "Pod/default/web missing", "```", "```clue", "$ kubectl get pods", "No resources", "```"],
    ...["```do", "$ kubectl run web --image=nginx", "```", "```why", "Nobody ran it.", "```"],
  ),
});
if ("problems" in catalog) throw new Error(JSON.stringify(catalog));
await ownCatalogs.keep(catalog);

const saved: Record<string, string> = {};
const watch = (session = saved["test-run"]) =>
  watchRun(loaded.lab, [], { task: "run", test: 0, names: {}, session } as never);

const FEATURES: Record<Kind, { enter: () => unknown; leave: () => unknown; isShown: () => unknown }> = {
  lesson: {
    enter() {
      openLayer({ name: "lesson" });
      return openLesson({ id: "t", lesson: reading.lesson });
    },
    leave: () => closeLayer("lesson"),
    isShown: () => isLayerOpen("lesson") && usePlayer.getState().ready && !usePlayer.getState().astray,
  },
  lab: {
    enter: () => openLab(loaded.key),
    leave: () => closeLayer("lab"),
    isShown: () =>
      useLab.getState().loaded &&
      useLabCluster.getState().prepared &&
      isLayerOpen("files") &&
      !lacksSetup(useCluster.getState()),
  },
  incident: {
    enter: () => openIncident(1, catalog.key),
    leave: () => closeLayer("incident"),
    isShown: () => isLayerOpen("incident") && useIncident.getState().start,
  },
  deck: { enter: () => presentDeck(0), leave: leaveDeck, isShown: () => useSlide.getState().slide },
  "test-run": {
    enter: () => watch(),
    leave: () => closeLayer("test-run"),
    isShown: () => isLayerOpen("test-run"),
  },
  "controller-test": {
    enter() {
      closeLayer("lesson", "incident");
      openController("site");
      return showRun({ result: { replay: { time: 0 } }, session: saved["controller-test"] } as never);
    },
    leave: leaveTests,
    isShown: () => isLayerOpen("controller"),
  },
};
const KINDS = Object.keys(FEATURES) as Kind[];

const activeKind = () => useStage.getState().active.kind;
const until = (condition: () => unknown) => vi.waitUntil(condition, { timeout: 60_000, interval: 5 });

async function idle(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve));
  await until(
    () =>
      useStage.getState().pending === 0 &&
      !usePresentation.getState().isSwitching &&
      useCluster.getState().status === "running",
  );
}

async function expectShown(kind: Kind): Promise<void> {
  await idle();
  await until(FEATURES[kind].isShown);
  expect([activeKind(), useCluster.getState().config.seed]).toEqual([kind, SEEDS[kind]]);
}

async function enter(kind: Kind): Promise<void> {
  await FEATURES[kind].enter();
  await expectShown(kind);
}

let own: unknown;

async function expectOwnCluster(): Promise<void> {
  await idle();
  const { config, clock } = useCluster.getState();
  expect([config.seed, knownHistory(), clock.playing]).toEqual([SEEDS.own, own, false]);
  expect(useStage.getState()).toMatchObject({ active: { kind: "own" }, suspended: [] });
  expect([useSlide.getState().slide, isLayerOpen("test-run"), sandboxHandler.needsConsent()]).toEqual([
    null,
    false,
    false,
  ]);
}

function closePanels(): void {
  closeLayer("lesson", "lab", "incident", "controller", "files", "list");
  stopPresenting();
}

beforeAll(async () => {
  showOpenedDeck("talk", { text: fileOf(SEEDS.deck, [], "## A slide"), attachments: {} }, "own");
  for (const kind of ["test-run", "controller-test", "own"] as const) {
    await startSession({ ...DEFAULT_CONFIG, ...SMALL, seed: SEEDS[kind] });
    await pause();
    await run({ type: "power-off", host: "master-1" });
    saved[kind] = await send({ t: "save" });
  }
  own = [...knownHistory()];
});

beforeEach(async () => {
  closePanels();
  await idle();
  if (useCluster.getState().config.seed !== SEEDS.own) await openSession(saved["own"]!, "own");
});

it("refuses Files and a form's command in an incident, and offers no Why", async () => {
  await enter("incident");
  openLayer({ name: "files" });
  await expect(run({ type: "power-off", host: "master-1" })).rejects.toThrow("only the terminal");
  expect([activeKind(), isLayerOpen("files")]).toEqual(["incident", false]);
  expect(inspectorTabsOf(useCluster.getState(), { kind: "host", id: "master-1" })).not.toContain("why");
});

const PAIRS = KINDS.flatMap((first) =>
  KINDS.filter((kind) => kind !== first).map((second) => [first, second] as const),
);

/** CI takes each activity twice as the first, and twice as the second. */
const isInSample = (first: Kind, second: Kind): boolean =>
  [1, 3].some((step) => KINDS[(KINDS.indexOf(first) + step) % KINDS.length] === second);

for (const [first, second] of PAIRS)
  it(
    `returns to the user's cluster after ${first} and ${second}`,
    soakUnless(isInSample(first, second)),
    async () => {
      const isBase = (kind: Kind) => kind === "lesson" || kind === "lab" || kind === "incident";
      await enter(first);
      if (first === "incident")
        await send({ t: "shell", session: "terminal", line: "touch note", width: 80 });
      else await run({ type: "power-off", host: "master-1" });
      const work = [...knownHistory()];
      await enter(second);
      await FEATURES[second].leave();
      // The controller's pane takes the place of a lesson's or a lab's.
      if (!isBase(second) && !(isBase(first) && second === "controller-test")) {
        await expectShown(first);
        expect(knownHistory()).toEqual(first === "deck" ? [] : work);
        await FEATURES[first].leave();
      }
      await expectOwnCluster();
    },
  );

itSampled([6], [30])("returns to the user's cluster after %i sequences of quick presses", async (numRuns) => {
  const press = fc.tuple(fc.constantFrom("enter", "enter", "leave"), fc.constantFrom(...KINDS), fc.nat(3));
  await fc.assert(
    fc.property(fc.array(press, { minLength: 3, maxLength: 6 }), async (presses) => {
      const requests = [];
      for (const [operation, kind, delay] of presses) {
        requests.push(Promise.allSettled([FEATURES[kind][operation]()]));
        for (let turn = 0; turn < delay ** 2; turn++) await new Promise((resolve) => setImmediate(resolve));
      }
      await Promise.all(requests);
      for (const _ of KINDS) {
        await idle();
        const kind = activeKind();
        if (kind !== "own") await FEATURES[kind].leave();
      }
      closePanels();
      await expectOwnCluster();
      expect(usePresentation.getState().shown).toBeNull();
    }),
    { numRuns, endOnFailure: true },
  );
});

it("restores the view, the list and the hidden panels", async () => {
  showDiagram("objects");
  for (const name of ["list", "files"] as const) openLayer({ name });
  const before = useNavigation.getState();
  await enter("test-run");
  await leaveStage("test-run");
  expect(useNavigation.getState()).toEqual(before);
});

it("keeps a lab's shown solution and a cluster that was opened in it through a deck", async () => {
  await enter("lab");
  await openSession(saved["own"]!, "own");
  showSolution("run", true);
  await enter("deck");
  await leaveDeck();
  await until(() => useLab.getState().loaded);
  await expectOwnCluster();
  expect(useLab.getState().solutions).toEqual(["run"]);
});

it.each<[string, () => Promise<unknown>]>([
  ["is closed", async () => closeLayer("deck")],
  ["presents a deck until Exit", () => enter("deck").then(leaveDeck)],
])("keeps a lab and its cluster while the deck panel is open and %s", async (_, close) => {
  await enter("lab");
  await run({ type: "power-off", host: "master-1" });
  const work = [...knownHistory()];
  openLayer({ name: "deck" });
  await idle();
  expect([activeKind(), knownHistory()]).toEqual(["lab", work]);
  await close();
  await expectShown("lab");
  expect(knownHistory()).toEqual(work);
  closeLayer("lab");
  await expectOwnCluster();
});

it("gives a lesson a session of its own, although the user's cluster has its configuration", async () => {
  await startSession(reading.lesson.cluster);
  await run({ type: "power-off", host: "master-1" });
  const { session } = useCluster.getState();
  await enter("lesson");
  expect(useCluster.getState().session).toBe(session + 1);
});

it("changes nothing if a detour cannot be opened", async () => {
  await enter("lesson");
  await expect(watch("damaged")).rejects.toThrow(Error);
  await expectShown("lesson");
});

/** Cancels the first return to the cluster that is suspended next. */
function cancelNextReturn(): void {
  const reopen = vi.fn((open: () => Promise<void>) => open());
  reopen.mockRejectedValueOnce(new SeekCancelledError("the rewind was cancelled"));
  beforeLeaving(() => Promise.resolve(reopen));
  onTestFinished(() => beforeLeaving(undefined));
}

const wayBack = (): Toast["button"] =>
  useUi.getState().toasts.find(({ button }) => button?.label === "Back to my cluster")?.button;

it.each<[string, Kind, () => unknown]>([
  ["closing a lesson", "lesson", FEATURES.lesson.leave],
  ["closing a lab", "lab", FEATURES.lab.leave],
  ["opening the controller editor in a lesson", "lesson", writeController],
])("offers the user's cluster again if the return after %s is cancelled", async (_, kind, leave) => {
  cancelNextReturn();
  await enter(kind);
  leave();
  await idle();
  expect([useCluster.getState().config.seed, useStage.getState().suspended.length]).toEqual([SEEDS[kind], 1]);
  (await vi.waitUntil(wayBack)).onClick();
  await expectOwnCluster();
  expect(wayBack()).toBeUndefined();
});

/** The consent that a source gets if the user declines any prompt. */
function consentFor(source: string): Promise<string> {
  const consent = sandboxHandler.requestConsent(source);
  closeSandboxPrompt(false);
  return consent;
}

it("keeps the user's code allowed in a shared session through a lesson, and no other code", async () => {
  await openSession(saved["test-run"]!, "external");
  allowUserCode("mine");
  await expect(openSession("damaged")).rejects.toThrow(Error);
  await enter("lesson");
  allowUserCode("the lesson's");
  closeLayer("lesson");
  await idle();
  expect(await consentFor("mine")).toBe("source");
  expect([await consentFor("the link's"), await consentFor("the lesson's")]).toEqual(["none", "none"]);
  await openSession(saved["test-run"]!, "external");
  expect(await consentFor("mine")).toBe("none");
});

it("returns from a detour whose worker has crashed", async () => {
  await enter("test-run");
  markDisconnected();
  workerFailed({ t: "fatal", error: "" });
  await leaveStage("test-run");
  expect(useCluster.getState().fatal).toBeNull();
  await expectOwnCluster();
});

it("starts a new cluster although an earlier request never ends", async () => {
  const stuck = enterStage({ kind: "lab" }, () => new Promise(() => undefined));
  await Promise.resolve();
  await Promise.all([
    expect(stuck).rejects.toThrow("another cluster"),
    startSession({ ...DEFAULT_CONFIG, ...SMALL }),
  ]);
  expect(useStage.getState()).toMatchObject({ active: { kind: "own" }, pending: 0 });
});

it("keeps a lesson's cluster if the user had not touched the first one, also after a deck", async () => {
  await startSession(DEFAULT_CONFIG);
  await enter("deck");
  await enter("lesson");
  closeLayer("lesson");
  await idle();
  expect([activeKind(), useCluster.getState().config.seed]).toEqual(["own", SEEDS.lesson]);
});
