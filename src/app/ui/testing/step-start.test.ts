/** A step begins on a clear stage, and its setup is not one of the learner's actions. */
import { expect, it, vi } from "vitest";
import { undoAction } from "../core/actions/global-actions";
import { parseCustomLesson } from "../learn/lessons/lesson-registry";
import { openLessonFile } from "../learn/lessons/lesson-sources";
import { openLesson, showLessonList, toStep } from "../learn/lessons/player";
import { usePlayer } from "../learn/lessons/player-state";
import "../learn/lessons/publish-board";
import { useBoard } from "../core/session/board";
import { startNewClass } from "../core/session/class-run";
import { currentScene, useCluster } from "../core/scene/cluster-store";
import { browse, inspect, openLayer, useNavigation } from "../core/navigation/navigation";
import { openSession, startSession } from "../core/session/stage";
import { run, send } from "../core/session/session-transport";
import { goBack } from "../core/playback/time-navigation";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const block = (name: string, ...lines: readonly string[]): string =>
  ["```" + name, ...lines, "```"].join("\n");

async function open(kind: string, ...parts: readonly string[]): Promise<void> {
  const head = `---\nformat: 1\nkind: ${kind}\ntitle: Test\nminutes: 1\ncluster: { masters: 1, workers: 1 }\n---`;
  const entry = parseCustomLesson("test.md", [head, ...parts].join("\n\n"));
  if (!("lesson" in entry)) throw new Error(JSON.stringify(entry));
  await startSession(entry.lesson.cluster);
  await openLesson(entry);
}

const type = (line: string): Promise<unknown> => send({ t: "shell", session: "page", line, width: 100 });

/** The state behind Undo and the offer to resume a session. */
function actions(): readonly unknown[] {
  const { clock, branches } = useCluster.getState();
  return [clock.canUndo, branches.done, branches.last?.key];
}

it("keeps an incident's setup out of Undo, of the session's summary and of the status", async () => {
  const setup = block("setup", "$ kubectl scale deployment web --replicas=1", "wait 5 s", "users 5");
  await open(
    "incident",
    "Slow.",
    setup,
    block(
      "check",
      "- Fixed `web.wanted is 2`",
      "- Runs `first kubectl exec deploy/web -- echo up prints up`",
    ),
  );
  await send({ t: "run-until", time: useCluster.getState().clock.time + 4_000_000 });
  expect(actions()).toEqual([false, 0, undefined]);
  expect(useBoard.getState().hidesCause).toBe(true);
  await expect(goBack("undo")).rejects.toThrow("nothing to undo");
  await run({ type: "add-worker" });
  expect(actions()).toEqual([true, 1, "add-worker"]);
  await goBack("undo");
  expect(undoAction.enabled?.({ scene: currentScene(), entity: null })).toBe(false);
  expect(usePlayer.getState().astray).toBe(false);
  await type("kubectl scale deployment web --replicas=2");
  await send({ t: "run-until", time: useCluster.getState().clock.time + 1_000_000 });
  expect(useBoard.getState().hidesCause).toBe(false);
  showLessonList();
  await openSession(await send({ t: "save" }));
  expect(useCluster.getState().clock.marks.map((mark) => mark.setup)).toEqual([true, true, undefined]);
});

it("puts an open question to a new class under a new id, so that no earlier vote counts", async () => {
  await open("lesson", "## Guess", block("question", "Which one?", "", "- [x] This", "- [ ] That"));
  const questionId = (): string | undefined => useBoard.getState().board?.question?.id;
  const first = questionId();
  startNewClass();
  expect([first, questionId()]).toEqual([expect.any(String), expect.any(String)]);
  expect(questionId()).not.toBe(first);
});

it("judges by output, points out wrong actions, and closes the panels for the next step", async () => {
  await open(
    "lesson",
    ...[
      "## Read",
      block("setup", "$ echo ClusterIP"),
      block("check", "- Seen `first you.printed has ClusterIP`"),
    ],
    block("do", "$ kubectl get service kubernetes"),
    ...["## Scale", block("check", "- Four `web.ready is 4`"), block("do", "scale web to 4")],
    ...["## Hang", block("setup", "let pod = web.pod"), block("check", "- Hung `pod {pod}.hung is yes`")],
    block("do", "hang {pod}"),
  );
  await type("kubectl get service ClusterIP -o name 2>/dev/null");
  expect(usePlayer.getState().phase).toBe("work");
  await type("kubectl get service kubernetes");
  await vi.waitFor(() => expect(usePlayer.getState().phase).toBe("why"));

  inspect({ kind: "host", id: "worker-1" });
  browse();
  openLayer({ name: "request", from: "users", url: "" });
  await toStep(1);
  expect(useNavigation.getState()).toMatchObject({ selected: null, layers: [] });

  await type("kubectl scale deployment web --replicas=2");
  await send({ t: "run-until", time: useCluster.getState().clock.time + 1_000_000 });
  expect(usePlayer.getState().mistake).toMatchObject({ key: "direction", name: "web", is: 2, wanted: 4 });

  await toStep(2);
  await run({
    type: "crash-container",
    namespace: "default",
    pod: String(usePlayer.getState().names["pod"]),
  });
  expect(usePlayer.getState().mistake).toMatchObject({ key: "action", is: "crash", wanted: "hang" });
});

it("meets no goal on a failed command, also in a pipeline, unless it asks for the failure", async () => {
  const goals = ["-o yaml does not print privileged", "-o name | wc -l is 0", "fails with NotFound"];
  await open(
    "lesson",
    "## One",
    block("check", ...goals.map((goal) => `- Goal \`kubectl get deployment api ${goal}\``)),
  );
  const verdicts = async (): Promise<readonly boolean[]> => {
    await send({ t: "run-until", time: useCluster.getState().clock.time + 1_000_000 });
    return usePlayer.getState().verdicts.map(({ met }) => met);
  };
  await expect.poll(verdicts, { timeout: 20_000 }).toEqual([false, false, true]);
});

it("refuses a dropped lesson with an unknown unit, and plays a stored one without meeting that goal", async () => {
  const head = "---\nformat: 1\ntitle: Test\nminutes: 1\ncluster: { masters: 1, workers: 1 }\n---\n## One\n";
  const file = head + block("check", "- Soon `within 40 sek web.wanted is 3`", "- Now `web.wanted is 3`");
  openLessonFile("unit.md", file, 0, true);
  expect(usePlayer.getState().faulty?.faults).toMatchObject([{ line: 9 }]);
  openLessonFile("unit.md", file);
  await expect
    .poll(() => usePlayer.getState(), { timeout: 20_000 })
    .toMatchObject({ faulty: null, ready: true, playing: { id: "unit", errors: [{ line: 9 }] } });
  await send({ t: "run-until", time: useCluster.getState().clock.time + 1_000_000 });
  await expect.poll(() => usePlayer.getState().verdicts.map(({ met }) => met)).toEqual([false, true]);
  // A student's device parses the condition again, without the lines around it.
  expect(JSON.stringify(useBoard.getState()).match(/"isFaulty":true/g)).toHaveLength(1);
});
