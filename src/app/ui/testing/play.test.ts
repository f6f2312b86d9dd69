/** Plays each lesson as the page does. "Show me" must solve each step, whatever the learner did before. */
import { expect, it, onTestFinished, vi } from "vitest";
import { sessionOfStep, type Step } from "../../lessons/format/lesson";
import { commandOf } from "../../lessons/format/move";
import template from "../../lessons/template.md?raw";
import { cacheRun } from "../../../testing/lessons/run-cache";
import { RecordedRun } from "../../../testing/harness/recorded-run";
import { soakUnless } from "../../../testing/harness/soak";
import { isAction } from "../../worker/host/actions";
import { runMoves, type MoveFailure } from "../core/moves/moves";
import { giveUp, openLesson, predict, showMe, restoreLearnerBranch, toStep } from "../learn/lessons/player";
import { usePlayer } from "../learn/lessons/player-state";
import { allLessons, parseCustomLesson, type LessonEntry } from "../learn/lessons/lesson-registry";
import { currentScene, useCluster } from "../core/scene/cluster-store";
import { startSession } from "../core/session/stage";
import { send } from "../core/session/session-transport";
import { watchEvidence } from "./evidence-problems";
import { clusterNow } from "./same-thread";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.mock("../core/moves/moves", { spy: true });
// Emulate a phone to disable the standby cluster, which would double the run time.
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const actualMoves = await vi.importActual<{ runMoves: typeof runMoves }>("../core/moves/moves");

const SECOND = 1_000_000;
/** The learner's terminal. */
const SESSION = "page";

/** The lessons that really end with broken links, by their number. */
const FINAL_LINKS: Readonly<Record<number, readonly string[]>> = {
  // It deletes the workload, to show that its volume stays.
  27: ["no-pods-selected Service/default/notes"],
};

const type = (line: string): Promise<unknown> => send({ t: "shell", session: SESSION, line, width: 100 });

/** Types a line, and stops waiting if the lesson pauses the clock, which suspends the command too. */
async function typeUntilPaused(line: string): Promise<void> {
  const paused = new Promise<void>((resolve) => {
    onTestFinished(
      useCluster.subscribe(({ clock }, before) => before.clock.playing && !clock.playing && resolve()),
    );
  });
  await Promise.race([type(line), paused]);
}

const typedIn = (step: Step | undefined): readonly string[] =>
  step?.moves.flatMap((move) => (move.kind === "typed" ? [move.line] : [])) ?? [];

/** Swaps the last two letters: `--image=nginx` becomes `--image=ngixn`. */
const withTypo = (line: string): string => line.replace(/(\w)(\w)(\W*)$/, "$2$1$3");

/** Advances time until the step is solved. @returns whether it was solved in time */
async function solved(seconds = 20 * 60, run?: RecordedRun): Promise<boolean> {
  const end = useCluster.getState().clock.time + seconds * SECOND;
  while (usePlayer.getState().phase !== "why") {
    const { time } = useCluster.getState().clock;
    if (time >= end) return false;
    await send({ t: "run-until", time: time + (run ? 1 : 5) * SECOND });
    run?.look(clusterNow()!);
  }
  return true;
}

/** Runs a step's commands with typos, and then deletes the pods of `web`. */
async function makeMistakes(step: Step): Promise<void> {
  // A question about what to break loads "What if" lazily, which then pauses the clock.
  await vi.dynamicImportSettled();
  for (const line of typedIn(step)) await type(withTypo(line));
  await typeUntilPaused("kubectl scale deployment web --replicas=0");
}

/** True if the history has only the lesson's own moves and read-only commands. */
const isFreeOfMistakes = (): boolean =>
  !clusterNow()!.history.entries.some(
    ({ command }) => command.type === "shell" && command.session === SESSION && isAction({ command }),
  );

/** Intercepts the lesson's moves on a cluster without mistakes. @returns their failures, which grow as they occur */
function watchMoves(beforeDemonstration: () => Promise<void>): readonly MoveFailure[] {
  const failures: MoveFailure[] = [];
  const spy = vi.mocked(runMoves).mockImplementation(async (moves, names, shouldContinue, mode) => {
    const isFree = isFreeOfMistakes();
    if (isFree && mode === "shown") await beforeDemonstration();
    const outcome = await actualMoves.runMoves(moves, names, shouldContinue, mode);
    if (isFree) failures.push(...outcome.failures);
    return outcome;
  });
  onTestFinished(() => void spy.mockReset());
  return failures;
}

/**
 * Most of the time goes into booting clusters, and "Show me" boots one to undo the mistakes. So the checks that need
 * a step without mistakes run on that cluster, just before the solution.
 */
async function play({ entry, withMistakes }: { entry: LessonEntry; withMistakes: boolean }): Promise<void> {
  const { cluster, steps } = entry.lesson;
  /** The run from the current step on, once it is free of mistakes. Its history includes the earlier steps. */
  let run: RecordedRun | undefined;
  let evidenceProblems: (() => Promise<readonly string[]>) | undefined;
  const reported = new Set<unknown>();
  const doNothing = async (): Promise<void> => {
    const step = steps[usePlayer.getState().step]!;
    const { title, moves, checks, wait } = step;
    evidenceProblems = await watchEvidence(step);
    run = new RecordedRun(`${entry.id}.md`, sessionOfStep(entry.lesson, usePlayer.getState().step).config);
    reported.clear();
    const isToLookAt = moves.length + checks.length === 0 && wait === undefined;
    expect(await solved(20, run), `${title}: solved by doing nothing`).toBe(isToLookAt);
  };
  // The player's state is not enough: the player rewinds and retries a failed move.
  const moveFailures = watchMoves(async () => {
    await doNothing();
    await send({ t: "play" });
  });
  await startSession(cluster);
  await openLesson(entry);
  onTestFinished(usePlayer.subscribe(({ mistake }) => mistake && reported.add(mistake)));
  for (const [at, step] of steps.entries()) {
    const { title, question, moves, wait } = step;
    if (at > 0) await toStep(at);
    if (question !== undefined) predict(0);
    if (moves.length === 0) await doNothing();
    else {
      if (withMistakes) await makeMistakes(step);
      else await vi.dynamicImportSettled();
      await showMe();
    }
    // "Show me" keeps a few early commands that seem to belong to the previous step. A second press restarts.
    if (!isFreeOfMistakes()) {
      expect([title, await solved(), usePlayer.getState().failures]).toEqual([title, true, []]);
      await showMe();
    }
    expect(isFreeOfMistakes(), title).toBe(true);
    run?.look(clusterNow()!);
    const isSolved = await solved(wait?.isMost ? wait.seconds : undefined, run);
    const { failures, verdicts } = usePlayer.getState();
    const unmet = verdicts.filter(({ met }) => !met);
    expect([...moveFailures, ...failures, ...unmet, ...reported], title).toEqual([]);
    expect(isSolved, title).toBe(true);
    expect.soft(await evidenceProblems?.(), `${entry.id}, step ${at + 1} (${title})`).toEqual([]);
    // Simulate a learner who runs the next step's commands early.
    if (withMistakes) for (const line of typedIn(steps[at + 1])) await type(line);
  }
  const links = currentScene()?.problems.flatMap(({ key, link }) =>
    link || key === "failing-call" || key === "forbidden" ? `${key} ${link?.from}` : [],
  );
  expect.soft(links, `${entry.id}: broken links`).toEqual(FINAL_LINKS[Number.parseInt(entry.id, 10)] ?? []);
  cacheRun(run!);
}

// Undoing mistakes boots a cluster for each step. CI makes them in every 30th lesson, and plays the others without.
const OTHERS = allLessons().filter((_, at) => at % 30 !== 0);
const casesOf = (entries: readonly LessonEntry[], withMistakes: boolean) =>
  entries.map((entry) => ({ id: entry.id, entry, withMistakes }));

for (const [at, one] of casesOf(allLessons(), true).entries())
  it.each([one])("$id is solved by Show me after mistakes", soakUnless(at % 30 === 0), play);
it.each(casesOf(OTHERS, false))("$id is solved by Show me, and not by waiting", play);

it("solves the lesson template", async () => {
  const own = parseCustomLesson("template.md", template);
  expect(own).toMatchObject({ id: "template" });
  if ("lesson" in own) await play({ entry: own, withMistakes: true });
});

it("reveals no solution after a mistake in an incident, and ends it on giving up", async () => {
  const entry = allLessons().find(({ id }) => id === "51-the-repair-cannot-begin")!;
  await startSession(entry.lesson.cluster);
  await openLesson(entry);
  await type("kubectl drain worker-1 --ignore-daemonsets --timeout=5s");
  expect(await solved(10)).toBe(false);
  expect(usePlayer.getState().mistake).toBeNull();
  await giveUp();
  expect(usePlayer.getState()).toMatchObject({ phase: "why", showing: false, failures: [] });
});

it("has a check in every step that asks for an action", () => {
  const steps = allLessons().flatMap(({ lesson }) => lesson.steps);
  expect(steps.filter(({ moves, checks }) => moves.length > 0 && checks.length === 0)).toEqual([]);
});

it.each([
  ["43-the-api-server", 1, "kubectl scale deployment web --replicas=5"],
  ["43-the-api-server", 1, "kubectl create deployment web --image=nginx"],
  ["06-undo-twice", 1, "kubectl set image deployment/web web=kubarium/web:1.0"],
  ["42-masters-and-workers", 2, "kubectl scale deployment web --replicas=6"],
  ["49-kube-proxy", 0, "kubectl scale deployment web --replicas=4"],
  ["08-taints-repel", 0, "kubectl create deployment a --image=nginx --replicas=6"],
])("does not accept a wrong action in %s, step %i: %s", async (lesson, step, line) => {
  const entry = allLessons().find(({ id }) => id === lesson)!;
  await startSession(entry.lesson.cluster);
  await openLesson(entry);
  if (step > 0) await toStep(step);
  predict(0);
  await type(line);
  expect(await solved(30)).toBe(false);
});

const press = (move: string): Promise<unknown> => send({ t: "command", command: commandOf(move)! });

async function openAt(lesson: string, step: number): Promise<void> {
  const entry = allLessons().find(({ id }) => id === lesson)!;
  await startSession(entry.lesson.cluster);
  await openLesson(entry, step);
  predict(0);
}

it.each([
  ["57-the-control-plane", 0, "start kube-proxy", "start etcd on master-1"],
  ["58-a-worker", 1, "start kube-scheduler on master-1", "start kubelet on worker-1"],
  ["58-a-worker", 4, "stop kube-proxy", "start kube-proxy on worker-1"],
  ["59-three-masters", 1, "start etcd on master-3", "start etcd on master-2"],
])(
  "keeps %s, step %i unsolved after an unplanned '%s', until Again",
  async (lesson, step, other, planned) => {
    await openAt(lesson, step);
    await press(other);
    await press(planned);
    expect(await solved(40)).toBe(false);
    expect(usePlayer.getState().mistake).toMatchObject({ key: "unplanned", component: other.split(" ")[1] });
    await toStep(step);
    predict(0);
    await press(planned);
    expect(await solved(40)).toBe(true);
  },
);

it("reverts an unplanned Start made after the goal was met, when the next step begins", async () => {
  await openAt("57-the-control-plane", 0);
  await press("start etcd on master-1");
  expect(await solved(40)).toBe(true);
  await press("start kube-controller-manager on master-1");
  await toStep(1);
  predict(0);
  await press("start kube-apiserver on master-1");
  expect(await solved(40)).toBe(true);
  expect(clusterNow()?.history.entries).not.toContainEqual(
    expect.objectContaining({ command: commandOf("start kube-controller-manager on master-1") }),
  );
});

it("preserves the learner's earlier actions", async () => {
  const entry = allLessons().find(({ id }) => id === "03-who-told-whom")!;
  await startSession(entry.lesson.cluster);
  await openLesson(entry);
  predict(0);
  await type("kubectl create deployment hello --image=ngnix");
  await showMe();
  expect(await solved()).toBe(true);
  await restoreLearnerBranch();
  expect(usePlayer.getState()).toMatchObject({ phase: "work", astray: false });
  const hello = Object.values(currentScene()?.workloads ?? {}).find(({ name }) => name === "hello");
  expect(hello?.images).toEqual(["ngnix"]);
});
