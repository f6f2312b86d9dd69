/** Which web a new cluster runs, by who starts it. */
import { expect, it, vi } from "vitest";
import { readConfig } from "../../../cluster/read-config";
import { serializeOpeningSnapshot } from "../../worker/host/opening-snapshot";
import { beginSituation } from "../core/actions/situations";
import { buildConfigOf } from "../core/navigation/build-address";
import { AUTHORED_CONFIG, DEFAULT_CONFIG, LECTURE_CONFIG, useCluster } from "../core/scene/cluster-store";
import { startDefaultSession, startSession } from "../core/session/stage";
import { beginAlone, useStudent } from "../teach/classroom/student";

vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));

const workload = (): string => useCluster.getState().config.workload;

it("gives the page's own clusters the preStop sleep", async () => {
  expect(JSON.parse(serializeOpeningSnapshot())).toMatchObject({ config: DEFAULT_CONFIG });
  for (const search of ["?build", "?controlPlane=managed"])
    expect(buildConfigOf(search)?.workload).toBe("web-graceful");
  await startDefaultSession(undefined);
  expect(workload()).toBe("web-graceful");
  await startSession(LECTURE_CONFIG);
  beginSituation("selector");
  await expect.poll(workload).toBe("web-graceful");
});

it("keeps the web without it wherever a written configuration names no workload", () => {
  expect(readConfig({}).config).toEqual(AUTHORED_CONFIG);
  const configs = [AUTHORED_CONFIG, LECTURE_CONFIG, readConfig({ empty: true }).config];
  expect(configs.map((config) => config.workload)).toEqual(["web", "web", "web"]);
});

it("gives a student who begins alone the web of the class's default cluster", async () => {
  for (const config of [AUTHORED_CONFIG, DEFAULT_CONFIG]) {
    useStudent.setState({ config });
    beginAlone();
    await expect.poll(workload, { timeout: 10_000 }).toBe(config.workload);
  }
});
