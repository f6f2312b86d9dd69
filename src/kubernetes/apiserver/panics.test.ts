import { beforeEach, expect, it, vi } from "vitest";
import { configMaps } from "../api/kinds/config-map";
import { CONFIG_MAPS, configMap } from "../../testing/harness/api-samples";
import { ApiWorld } from "../../testing/harness/api-world";

let world: ApiWorld;
const log: string[] = [];
const faults: Error[] = [];
beforeEach(() => {
  world = new ApiWorld(1, {}, 1, (error) => faults.push(error));
  log.length = faults.length = 0;
  const server = world.masters[0]?.processes.get("kube-apiserver");
  if (server !== undefined) {
    server.output = (line) => log.push(typeof line === "string" ? line : line());
  }
});

function breakOnce(error: Error): void {
  vi.spyOn(configMaps, "validateCreate").mockImplementationOnce(() => {
    throw error;
  });
}

it("an unexpected exception fails only its request, and is logged", () => {
  breakOnce(new TypeError("x is undefined"));
  const { status, body } = world.create(CONFIG_MAPS, configMap("a"));
  expect(status).toBe(500);
  expect(body).toMatchObject({
    kind: "Status",
    reason: "InternalError",
    message: "Internal error occurred: This request caused apiserver to panic. Look in the logs for details.",
  });
  expect(log.map((line) => line.slice(line.indexOf("]") + 2))).toEqual([
    '"Observed a panic" panic="an internal error in Kubarium, not in this program"',
    `"apiserver panic'd" method="POST" URI="${CONFIG_MAPS}"`,
  ]);
  expect(faults).toEqual([new TypeError("x is undefined")]);
  expect(world.view()?.inFlight).toBe(0);
  expect(world.create(CONFIG_MAPS, configMap("a")).status).toBe(201);
});

it("an unexpected exception ends the run unless recovery is enabled", () => {
  world = new ApiWorld();
  breakOnce(new TypeError("x is undefined"));
  expect(() => world.create(CONFIG_MAPS, configMap("a"))).toThrow("x is undefined");
});
