import { expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../../cluster/config";
import { SECOND } from "../../../machine/kernel/time";
import type {
  ScenarioResult,
  HistoryResponse,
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
  const progressReports: ScenarioProgress[] = [];
  const session = new Session(
    () => (wall += 10),
    (news) => news.t === "progress" && progressReports.push(news.progress),
  );
  const send = (request: Parameters<Session["handle"]>[0]): any => {
    let response: unknown;
    session.handle(request, (value) => (response = value));
    return response;
  };
  const config = { ...DEFAULT_CONFIG, masters: 1, workers: 2 };
  send({ t: "init", config });
  const before: HistoryResponse = send({ t: "history" });
  const text: string = send({ t: "save", brief: true });
  const result: ScenarioResult = send({ t: "future", text, variation, length: LENGTH });
  expect(result.strip.length).toBeGreaterThan(1);
  // Progress is throttled, and each report is a prefix of the final strip.
  expect(progressReports.length).toBeGreaterThan(2);
  expect(progressReports.length).toBeLessThan(20);
  for (const { lived, strip } of progressReports)
    expect(strip).toEqual(result.strip.filter(({ from }) => from <= lived));

  const branch = session.frame(1);
  if (branch?.t !== "snapshot") throw new Error("there is no cluster");
  const at = { done: 0, time: before.time + (result.restsFrom ?? LENGTH), more: result.entries };
  send({ t: "go", branch: branch.branch, at, record: true } satisfies PageRequest);
  expect(send({ t: "history" }).hash).toBe(result.hash);

  send({ t: "undo" });
  expect(send({ t: "history" }).hash).toBe(before.hash);

  // Another seed gives a different run, in which other machines may matter.
  const reseeded: ScenarioResult = send({ t: "future", text, variation, length: LENGTH, seed: 7 });
  expect(reseeded.hash).not.toBe(result.hash);
});
