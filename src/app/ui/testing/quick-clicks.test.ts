/** Every press of + and − counts, also while the stage lags behind the cluster. */
import { beforeAll, expect, it, vi } from "vitest";
import { fc } from "../../../testing/harness/property";
import type { WorkloadView } from "../../worker/protocol/protocol";
import { scaleBy, targetReplicasOf, usePendingReplicas } from "../core/actions/scaling";
import { currentScene, DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { startSession } from "../core/session/stage";
import { flushHeldAction } from "../core/session/startup-progress";
import { send } from "../core/session/session-transport";
import { goBack, goTo } from "../core/playback/time-navigation";
import { clusterNow, delayFrames, passWallTime } from "./same-thread";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

const shown = (): WorkloadView => currentScene()!.workloads["Deployment/default/web"]!;
const stored = (): number => clusterNow()!.recorded.deployments.get("default/web")!.spec.replicas!;

async function awaitResponses(): Promise<void> {
  flushHeldAction();
  while (Object.keys(usePendingReplicas.getState()).length > 0) await passWallTime(160);
}

beforeAll(() => startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0 }));

it("counts every press, at any rhythm", async () => {
  const press = fc.record({
    by: fc.constantFrom(1, -1),
    pauseMs: fc.constantFrom(0, 40, 120, 500),
    isLastOfBurst: fc.boolean(),
    lagMs: fc.constantFrom(0, 100, 700),
  });
  let [expected, lagged] = [3, 0];
  await fc.assert(
    fc.property(fc.array(press, { minLength: 5, maxLength: 10 }), async (presses) => {
      for (const { by, pauseMs, isLastOfBurst, lagMs } of presses) {
        if (shown().want !== stored()) lagged++;
        delayFrames(lagMs);
        scaleBy(shown(), by);
        if (isLastOfBurst) flushHeldAction();
        expected = Math.max(0, expected + by);
        await passWallTime(pauseMs);
        expect(targetReplicasOf(shown())).toBe(expected);
      }
      await awaitResponses();
      clusterNow()?.recorded.refresh();
      expect(stored()).toBe(expected);
    }),
    // The runs share one cluster, so a failure cannot be shrunk.
    { numRuns: 8, endOnFailure: true },
  );
  expect(lagged, "presses on a stage that was behind").toBeGreaterThan(5);
});

it("counts from the cluster's replicas after an Undo, and after kubectl has changed them", async () => {
  delayFrames(0);
  const before = targetReplicasOf(shown());
  scaleBy(shown(), 1);
  await awaitResponses();
  await goBack("undo");
  expect(targetReplicasOf(shown())).toBe(before);
  await send({ t: "pause" });
  scaleBy(shown(), 1);
  await awaitResponses();
  await send({ t: "shell", session: "test", line: "kubectl scale deployment web --replicas=20", width: 80 });
  expect(targetReplicasOf(shown())).toBe(20);
});

it("counts from the earlier replicas while a rewind to an instant is under way", async () => {
  await startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 2, traffic: 0 });
  const { done, time } = useCluster.getState().clock;
  scaleBy(shown(), -1);
  await awaitResponses();
  await passWallTime(500);
  expect(shown().want).toBe(2);
  const rewound = goTo({ done, time });
  expect(targetReplicasOf(shown())).toBe(3);
  await rewound;
});
