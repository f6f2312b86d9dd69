import { expect, it } from "vitest";
import { Cluster } from "../../../cluster/cluster";
import type { FromWorker } from "../protocol/protocol";
import { createHeartbeat } from "./heartbeat";
import { Session } from "./session";

it("sends one heartbeat per second while virtual time advances, and none otherwise", () => {
  let wall = 0;
  let heartbeats = 0;
  const pulse = createHeartbeat(
    () => wall,
    () => heartbeats++,
  );
  for (wall = 0; wall < 3000; wall += 100) pulse(wall);
  expect(heartbeats).toBe(3);
  for (; wall < 9000; wall += 100) pulse(7);
  expect(heartbeats).toBe(4);
});

it("publishes new history entries, and sends heartbeats during a replay", () => {
  const messages: FromWorker[] = [];
  let wall = 0;
  const session = new Session(
    () => (wall += 100),
    (news) => messages.push(news),
  );
  const takeMessages = (t: FromWorker["t"]): FromWorker[] =>
    messages.splice(0).filter((news) => news.t === t);
  const config = {
    seed: 7,
    masters: 1,
    workers: 1,
    cloud: false,
    workload: "none",
    traffic: 0,
  } as const;
  const reply = (): void => {};
  session.handle({ t: "init", config }, reply);
  const branch = 2;
  expect(takeMessages("history")).toEqual([{ t: "history", branch, kept: 0, entries: [] }]);

  const off = { type: "power-off", host: "worker-1" } as const;
  const on = { type: "power-on", host: "worker-1" } as const;
  session.handle({ t: "command", command: off }, reply);
  session.cluster?.kernel.runUntil(60_000_000);
  session.handle({ t: "command", command: on }, reply);
  const history = session.cluster?.history;
  const [first, second] = history?.entries ?? [];
  expect(takeMessages("history")).toEqual([
    { t: "history", branch, kept: 0, entries: [first] },
    { t: "history", branch, kept: 1, entries: [second] },
  ]);

  // A fresh worker recovers to just before the last command.
  const fresh = new Session(
    () => (wall += 100),
    (news) => messages.push(news),
  );
  if (history === undefined) throw new Error("no history");
  const branches = [{ id: branch, name: "", time: 60_000_000, entries: history.entries }];
  fresh.handle({ t: "recover", config, branch, branches, withoutLast: true }, reply);
  expect(messages.map(({ t }) => t)).toContain("alive");
  expect(takeMessages("history")).toEqual([{ t: "history", branch, kept: 1, entries: [] }]);
  expect(fresh.cluster?.hash()).toBe(Cluster.replay({ ...history, entries: [first!] }, second!.at).hash());
});
