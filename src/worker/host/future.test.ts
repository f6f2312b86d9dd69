import { expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../sim/cluster/config";
import { SECOND } from "../../sim/kernel/time";
import type {
  ScenarioResult,
  HistoryAnswer,
  PageRequest,
  ScenarioProgress,
  Scenario,
} from "../protocol/protocol";
import { Session } from "./session";

const LENGTH = 60 * SECOND;
const HOST = "worker-2";
const variation: Scenario = {
  id: "lose",
  what: { key: "lose", hosts: [HOST] },
  steps: [{ after: 0, command: { type: "power-off", host: HOST } }],
};

it("runs a scenario of a saved session, which the cluster can enter at any time and leave", () => {
  let wall = 0;
  const told: ScenarioProgress[] = [];
  const session = new Session(
    () => (wall += 10),
    (news) => news.t === "progress" && told.push(news.progress),
  );
  const ask = (request: Parameters<Session["handle"]>[0]): any => {
    let answer: unknown;
    session.handle(request, (value) => (answer = value));
    return answer;
  };
  const config = { ...DEFAULT_CONFIG, masters: 1, workers: 2 };
  ask({ t: "init", config });
  const before: HistoryAnswer = ask({ t: "history" });
  const text: string = ask({ t: "save", brief: true });
  const future: ScenarioResult = ask({ t: "future", text, variation, length: LENGTH });
  expect(future.strip.length).toBeGreaterThan(1);
  // Progress is throttled, and each report is a prefix of the final strip.
  expect(told.length).toBeGreaterThan(2);
  expect(told.length).toBeLessThan(20);
  for (const { lived, strip } of told)
    expect(strip).toEqual(future.strip.filter(({ from }) => from <= lived));

  const branch = session.frame(1);
  if (branch?.t !== "snapshot") throw new Error("there is no cluster");
  const at = { done: 0, time: before.time + (future.restsFrom ?? LENGTH), more: future.entries };
  ask({ t: "go", branch: branch.branch, at, film: true } satisfies PageRequest);
  expect(ask({ t: "history" }).hash).toBe(future.hash);

  ask({ t: "undo" });
  expect(ask({ t: "history" }).hash).toBe(before.hash);

  // Another seed gives a different run, in which other machines may matter.
  const chance: ScenarioResult = ask({ t: "future", text, variation, length: LENGTH, seed: 7 });
  expect(chance.hash).not.toBe(future.hash);
});
