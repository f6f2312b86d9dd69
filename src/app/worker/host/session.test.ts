import { describe, expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import type {
  WorkerApiResponse,
  ClusterConfig,
  Command,
  HistoryEntry,
  PageRequest,
} from "../protocol/protocol";
import { RequestError } from "./request-error";
import { Session } from "./session";

const CONFIG: ClusterConfig = { seed: 7, masters: 1, workers: 1, cloud: false, workload: "none", traffic: 0 };

const CHANGE: Command = { type: "power-off", host: "worker-1" };
const LOOK: Command = { type: "shell", id: "l", session: "1", line: "echo a", width: 80 };
const WATCH: Command = {
  type: "http",
  id: "w",
  request: { method: "GET", path: "/api/v1/pods?watch=true" },
  stream: true,
};
const HANG_UP: Command = { type: "http-cancel", id: "w" };

it.each<[string, Command[], number, Command[]]>([
  ["an empty history", [], 0, []],
  ["a write after a read", [LOOK, CHANGE], 1, [LOOK]],
  ["a read after a write", [CHANGE, LOOK], 1, [CHANGE]],
  // Recovery adds cancellations itself, so it must skip them to make progress.
  ["a read, then a cancellation", [WATCH, CHANGE, LOOK, HANG_UP], 2, [WATCH, CHANGE, HANG_UP]],
])("recovers to just before the last command: %s", (_what, commands, cut, left) => {
  const session = new Session(() => 0);
  session.handle({ t: "init", config: CONFIG }, () => undefined);
  const opened = session.clockView().time;
  const entries: HistoryEntry[] = commands.map((command, i) => ({ at: opened + (i + 1) * SECOND, command }));
  const branches = [{ id: 1, name: "", time: 0, entries }];
  session.handle({ t: "recover", config: CONFIG, branch: 1, branches, withoutLast: true }, () => undefined);
  const { time } = session.clockView();
  expect(session.cluster?.history.entries.map((e) => e.command)).toEqual(left);
  expect(time).toBe(entries[cut]?.at ?? opened);
});

describe("rewinding", () => {
  const MORE: Command = { type: "add-worker" };
  const MAPS = "/api/v1/namespaces/default/configmaps";
  const create = (name: string): PageRequest & { t: "request" } => ({
    t: "request",
    request: {
      method: "POST",
      path: MAPS,
      headers: { "content-type": "application/json" },
      body: { apiVersion: "v1", kind: "ConfigMap", metadata: { name } },
    },
  });

  /** A playing session with one action in its history. */
  function playing(): Session {
    const session = new Session(() => 0);
    session.handle({ t: "init", config: CONFIG }, () => undefined);
    session.handle({ t: "play" }, () => undefined);
    session.handle({ t: "command", command: MORE }, () => undefined);
    for (let i = 0; i < 10; i++) session.tick(16);
    session.frame(0);
    return session;
  }

  it.each<PageRequest["t"]>(["undo", "restart", "open"])("rejects pending requests: %s", (t) => {
    const session = playing();
    const events: string[] = [];
    session.handle(
      create("lost"),
      () => events.push("answered"),
      (error) => events.push(error),
    );
    session.handle(
      { t: "run-until", time: 1e12 },
      () => events.push("reached"),
      (error) => events.push(error),
    );
    let text = "";
    session.handle({ t: "save" }, (value) => (text = value as string));
    const request = t === "open" ? ({ t, text } as const) : ({ t } as { t: "undo" });
    session.handle(request, () => events.push("there"));
    // A pending `run-until` resolves at the time it has reached.
    expect(events).toEqual(["reached", "there"]);
    expect(session.frame(1)?.t).toBe("snapshot");
    session.rejectStaleRequests();
    const rewound = "a rewind cancelled this request";
    expect(events).toEqual(["reached", "there", rewound]);
    session.handle({ t: "pause" }, () => undefined);
    session.handle(create("kept"), (value) => events.push(String((value as WorkerApiResponse).status)));
    expect(events.at(-1)).toBe("201");
  });

  it("matches responses correctly in a session saved with pending requests", () => {
    const session = playing();
    session.handle(create("lost"), () => undefined);
    let text = "";
    session.handle({ t: "save" }, (value) => (text = value as string));
    const opened = new Session(() => 0);
    opened.handle({ t: "init", config: CONFIG }, () => undefined);
    opened.handle({ t: "open", text }, () => undefined);
    let kind = "";
    const request = { method: "GET", path: "/api/v1/nodes" } as const;
    opened.handle(
      { t: "request", request },
      (response) => ({ kind } = (response as WorkerApiResponse).body as { kind: string }),
    );
    expect(kind).toBe("NodeList");
  });

  it("keeps the current cluster if a saved history cannot be replayed", () => {
    const session = playing();
    let text = "";
    session.handle({ t: "save" }, (value) => (text = value as string));
    const before = session.cluster;
    const impossible = text
      .replace('"type":"add-worker"', '"type":"power-off","host":"worker-99"')
      .replace(/"checkpoints":\[[^\]]*\]/g, '"checkpoints":[]');
    expect(impossible).toContain("worker-99");
    expect(() => session.handle({ t: "open", text: impossible }, () => undefined)).toThrow(RequestError);
    expect(session.cluster).toBe(before);
  });

  it("is not slowed by messages from before the rewind", () => {
    const session = playing();
    session.handle({ t: "run-until", time: (session.now ?? 0) + 600 * SECOND }, () => undefined);
    session.tick(1);
    session.handle({ t: "play" }, () => undefined);
    session.handle(create("seen"), () => undefined);
    session.tick(16);
    session.handle({ t: "restart" }, () => undefined);
    session.handle({ t: "play" }, () => undefined);
    const from = session.now ?? 0;
    for (let i = 0; i < 600; i++) session.tick(16);
    expect((session.now ?? 0) - from).toBeGreaterThan(5 * SECOND);
  });
});
