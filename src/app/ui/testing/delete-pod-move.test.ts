/** Runs stage actions, mainly `delete a pod of WORKLOAD`, against a cluster. */
import { beforeEach, expect, it, vi } from "vitest";
import { readMoves } from "../../lessons/format/move";
import { ProblemCollector } from "../../lessons/format/problem";
import { runMoves, sceneNow } from "../core/moves/moves";
import { knownHistory } from "../core/session/session-history";
import { startSession } from "../core/session/stage";
import { send } from "../core/session/session-transport";

vi.mock("../core/session/worker-connection", () => import("./same-thread"));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve(), offersBridge: () => false }));
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.stubGlobal("requestAnimationFrame", () => 0);

async function run(...lines: string[]) {
  const findings = new ProblemCollector();
  const moves = readMoves(lines.join("\n"), 1, findings);
  expect(findings.problems).toEqual([]);
  return (await runMoves(moves, {}, () => true)).failures;
}

const deleted = (): string[] =>
  knownHistory().flatMap(({ command }) =>
    command.type === "http" && command.request.method === "DELETE" ? command.request.path : [],
  );

const pathsOf = (prefix: string): string[] =>
  Object.values(sceneNow().pods)
    .filter(({ name }) => name.startsWith(prefix))
    .map(({ namespace, name }) => `/api/v1/namespaces/${namespace}/pods/${name}`)
    .toSorted();

beforeEach(() => startSession({ seed: 1, masters: 1, workers: 2, cloud: true, workload: "web", traffic: 0 }));

it("deletes the ready pods in the order of their names, and none twice", async () => {
  const before = pathsOf("web-");
  const move = "delete a pod of web";
  expect(await run(move, move, "wait 60 s")).toEqual([]);
  expect(deleted()).toEqual(before.slice(0, 2));
  expect(pathsOf("web-").filter((path) => deleted().includes(path))).toEqual([]);
});

it("finds a Job in another namespace", async () => {
  await run("$ kubectl create job work -n kube-public --image=busybox -- sleep 600", "wait 2 s");
  const [first] = pathsOf("work-");
  expect(await run("delete a pod of kube-public/work")).toEqual([]);
  expect(deleted()).toEqual([first]);
});

it.each(["web", "service web", "service default/web"])("deletes all pods of %s", async (owner) => {
  await run("$ kubectl run web --image=nginx", "wait until web.believed is 3", "wait 5 s");
  const before = pathsOf("web-");
  expect(await run(`delete all pods of ${owner}`, "wait 60 s")).toEqual([]);
  expect(deleted()).toEqual(before);
  expect(pathsOf("web-").filter((path) => before.includes(path))).toEqual([]);
});

it("says which workload or Service has no pod", async () => {
  const failures = await run(
    "delete all pods of service db",
    "send a request from a pod of a/b to http://web/",
  );
  expect(failures).toMatchObject([
    { said: 'no Service "db" has a pod to delete' },
    { said: 'no workload "a/b" has a pod to send it from' },
  ]);
});

it("fails if the workload is missing or has no pod left", async () => {
  const failures = await run("delete a pod of shop", "scale web to 0", "wait 2 s", "delete a pod of web");
  expect(failures).toMatchObject([
    {
      index: 0,
      kind: "failed",
      move: "delete a pod of shop",
      said: 'no workload "shop" has a pod to delete',
    },
    { index: 3, kind: "failed", move: "delete a pod of web", said: 'no workload "web" has a pod to delete' },
  ]);
  expect(deleted()).toEqual([]);
});

it("reports the rejection of a stage action, but not one from before the given time", async () => {
  const since = sceneNow().time;
  expect(await run("scale web to 4", "scale shop to 2", "wait 2 s")).toEqual([]);
  expect(await send({ t: "rejection", since })).toContain('"shop" not found');
  expect(await send({ t: "rejection", since: sceneNow().time })).toBeUndefined();
});
