import { existsSync } from "node:fs";
import { expect, expectTypeOf, onTestFinished, test } from "vitest";
import { Cluster } from "../lazy/whole";
import type { FaultName } from "../shared/contracts/faults";
import type { Command } from "../sim/cluster/commands";
import { readSession } from "../sim/cluster/history/read-session";
import { historyOf } from "../sim/cluster/history/saved-session";
import type * as api from "./api";
import * as library from "./main";

const { checkManifests, createCluster } = library;
const cluster = await createCluster({ masters: 1, workers: 1, traffic: 0 });
const CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

test("the public types declare every export and every command", () => {
  expectTypeOf(library).toEqualTypeOf<typeof api>();
  expectTypeOf<api.Fault>().toEqualTypeOf<FaultName>();
  expectTypeOf<api.Command["type"]>().toEqualTypeOf<
    Exclude<Command["type"], `http${string}` | `shell${string}`>
  >();
  expect(Object.keys(library).toSorted()).toEqual(["checkManifests", "createCluster", "testController"]);
});

test("shell returns the exit code and both streams, with standard input closed", async () => {
  expect(await cluster.shell("cat; echo a; echo b >&2; false")).toEqual({
    code: 1,
    stdout: "a\n",
    stderr: "b\n",
  });
});

test.each([
  ["kubectl get pods -w", "did not end within 2 virtual seconds"],
  ["trap '' INT; sleep 1000", "did not end"],
  ["kubectl edit deployment web", "needs an editor"],
])("shell rejects %s and stays usable", async (line, message) => {
  await expect(cluster.shell(line, { limit: 2e6 })).rejects.toThrow(message);
  expect((await cluster.shell("echo ok")).stdout).toBe("ok\n");
});

test.each<[string, () => Promise<unknown>]>([
  ["masters must be", () => createCluster({ masters: 2 })],
  ["worker-9", () => cluster.run({ type: "power-off", host: "worker-9" })],
  ["seconds must be", () => cluster.advance(Infinity)],
  ["still false after 1 virtual", () => cluster.runUntil(() => false, { limit: 1e6 })],
  ["is a stream", () => cluster.request({ method: "GET", path: `${CONFIG_MAPS}?watch=true` })],
  ["speed must be", () => cluster.serve({ speed: 0 })],
  ["missing.yaml", () => checkManifests(["missing.yaml"])],
  ['unknown option "junit"', () => checkManifests(["a.yaml"], Object.fromEntries([["junit", "a.xml"]]))],
])("rejects with: %s", async (message, call) => {
  await expect(call()).rejects.toThrow(message);
});

test("a served cluster answers after a jump in time, and its saved session replays", async () => {
  const server = await cluster.serve({ speed: 0.1 });
  onTestFinished(() => server.close());
  await cluster.advance(60);
  const { status } = await fetch(server.url + CONFIG_MAPS, {
    method: "POST",
    headers: { authorization: `Bearer ${server.token}`, "content-type": "application/json" },
    body: JSON.stringify({ metadata: { name: "from-client" } }),
  });
  await server.close();
  expect([status, existsSync(server.kubeconfig)]).toEqual([201, false]);

  const request = { method: "GET", path: `${CONFIG_MAPS}/from-client` } as const;
  const { body } = await cluster.request(request);
  const session = readSession(await cluster.save());
  if (!session.ok) throw new Error(session.error);
  const replay = Cluster.replay(historyOf(session.value));
  const bodies: unknown[] = [];
  replay.submit(request, (response) => bodies.push(response.body));
  replay.kernel.runUntil(replay.kernel.now + 1e6);
  expect(bodies).toEqual([body]);
  expect(replay.differsFrom).toBeUndefined();
});
