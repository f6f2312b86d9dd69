/** Tests that no state leaks into the next session, however that session starts. */
import { beforeEach, describe, expect, it, vi } from "vitest";
import { runScenariosInWorkers } from "../../worker/client/scenario-pool";
import { performByKey } from "../core/actions/confirmation";
import { drain, useDrains } from "../core/actions/draining";
import { contextOf } from "../core/actions/registry";
import { scaleBy, usePendingReplicas } from "../core/actions/scaling";
import { navigateTo, useBrowsing } from "../panels/browser/browsing";
import { cachedOutputOf } from "../core/moves/lesson-shell";
import { currentScene, DEFAULT_CONFIG, lookaheadChanged, useCluster } from "../core/scene/cluster-store";
import { demonstrate, onDemonstration } from "../core/session/demonstration";
import { noteKubectl, onKubectlNotes } from "../core/session/kubectl-log";
import { isLayerOpen } from "../core/navigation/navigation";
import { openBreakQuestion, useScenarios } from "../core/session/scenarios";
import { recoverSession, openSession, startSession } from "../core/session/stage";
import { run, send } from "../core/session/session-transport";
import { goBack } from "../core/playback/time-navigation";
import { useUi } from "../core/settings/ui-store";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../../worker/client/scenario-pool");
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const CONFIG = { ...DEFAULT_CONFIG, masters: 1 };
const web = () => currentScene()!.workloads["Deployment/default/web"]!;
let saved = "";

const REPLACEMENTS: readonly [string, () => Promise<void>][] = [
  ["a new cluster", () => startSession(CONFIG)],
  ["an opened session", () => openSession(saved)],
];

beforeEach(async () => {
  await startSession(CONFIG);
  saved = await send({ t: "save" });
  useUi.setState({ toasts: [] });
});

it.each([
  ...REPLACEMENTS,
  ["a restart", () => goBack("restart")],
  ["a recovery", () => recoverSession(false, [])],
])("cancels a drain and pending replicas without an error after %s", async (_, reset) => {
  const { want } = web();
  drain("worker-1");
  scaleBy(web(), 1);
  scaleBy(web(), 1);
  await reset();
  await send({ t: "run-until", time: useCluster.getState().clock.time + 2e6 });
  expect([useDrains.getState(), usePendingReplicas.getState()]).toEqual([{}, {}]);
  expect([web().want, useUi.getState().toasts]).toEqual([want, []]);
});

describe.each(REPLACEMENTS)("%s", (_, replace) => {
  it("clears the browser and the lookahead", async () => {
    await navigateTo({ url: "http://nowhere.invalid/" });
    lookaheadChanged({ t: "foreseen", beats: [], until: 1 });
    expect(useBrowsing.getState().page).not.toBeNull();
    await replace();
    expect([useBrowsing.getState().page, useCluster.getState().lookahead.until]).toEqual([null, 0]);
  });

  it("closes a confirmation, which would apply to the new cluster's machine of that name", async () => {
    const action = {
      id: "a",
      group: "selected",
      label: () => "a",
      harms: () => "worker-1",
      perform: vi.fn(),
    } as const;
    performByKey(action, contextOf());
    expect(isLayerOpen("confirmation")).toBe(true);
    await replace();
    expect(isLayerOpen("confirmation")).toBe(false);
  });

  it("clears the output that a lesson's checks have cached", async () => {
    await vi.waitFor(() => expect(cachedOutputOf("echo a", 0)?.stdout).toBe("a\n"));
    await replace();
    expect(cachedOutputOf("echo a", 0)).toBeUndefined();
  });

  it("does not reuse the scenarios of a lesson's question", async () => {
    vi.mocked(runScenariosInWorkers).mockReturnValue({ done: Promise.resolve(), stop: () => undefined });
    const question = { question: "q", own: undefined };
    await run({ type: "power-off", host: "worker-1" });
    await openBreakQuestion(question, []);
    expect(useScenarios.getState().past?.done).toBe(1);
    await replace();
    await openBreakQuestion(question, []);
    expect(useScenarios.getState().past?.done).toBe(0);
  });
});

it("drops the lines that wait for the terminal to load", async () => {
  noteKubectl("kubectl delete pod a");
  demonstrate({ t: "line", text: "kubectl get pods" });
  await startSession(CONFIG);
  noteKubectl("kubectl delete pod b");
  const printed: unknown[] = [];
  onKubectlNotes((line) => printed.push(line));
  onDemonstration((event) => printed.push(event));
  expect(printed).toEqual(["kubectl delete pod b"]);
});
