/** The scripting API in a managed and in a shared cluster. */
import { expect, it, vi } from "vitest";
import type { ClusterConfig } from "../../worker/protocol/protocol";
import { automation } from "../pages/scripting-api/automation";
import { sceneNow } from "../core/moves/moves";
import { fragmentOf, readLink } from "../core/persistence/link";
import { goBack } from "../core/playback/time-navigation";
import { DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { openSession, startSession } from "../core/session/stage";
import { send } from "../core/session/session-transport";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("location", new URL("http://localhost/"));
vi.stubGlobal("requestAnimationFrame", () => 0);

it.each<Partial<ClusterConfig>>([
  { controlPlane: "managed", workers: 1 },
  { controlPlane: "shared", workers: 0, cloud: false },
])("reopens %j from a link, and undo() reverts the change before kubectl logs", async (layout) => {
  const config = { ...DEFAULT_CONFIG, masters: 1, traffic: 0, ...layout };
  await startSession(config);
  await automation.run({ type: "set-traffic", requestsPerSecond: 1 });
  for (const session of ["1", "2"])
    await send({ t: "shell", session, line: "kubectl logs deploy/web", width: 80 });
  const { hash } = await automation.history();
  expect(JSON.stringify(await automation.branches())).not.toContain("kubectl logs");
  const link = await fragmentOf(await send({ t: "save", brief: true }), {
    at: undefined,
    selected: null,
    camera: null,
  });
  await openSession((await readLink(link)).text);
  expect(useCluster.getState().config).toEqual(config);
  expect((await automation.history()).hash).toBe(hash);

  // The Undo button names the read, and removes only that.
  await goBack("undo");
  expect(useCluster.getState().clock.marks).toHaveLength(2);
  await automation.undo();
  expect(useCluster.getState().clock.marks).toEqual([]);
  expect(sceneNow().controlPlane).toBe(layout.controlPlane);
});
