import { describe, expect, it } from "vitest";
import type { MessageView, Scene } from "../../../../worker/protocol/protocol";
import { AT_SERVICE, failureEnds } from "./failure-ends";
import { isInFlight, MAX_LABELS, MAX_TOKENS, withTokensFor, type TokenSituation } from "./token-choice";
import { markOf } from "./traffic-marks";

let nextId = 1;
const message = (more: Partial<MessageView> = {}): MessageView => ({
  id: ++nextId,
  cause: 0,
  from: `worker-${nextId}/kubelet`,
  to: "master-1/kube-apiserver",
  via: [],
  sent: 1000,
  received: 3000,
  shape: "write",
  code: 0,
  dropped: false,
  quiet: false,
  label: "",
  subject: "",
  token: { kind: "write", label: { key: "name", name: "web-1" } },
  ...more,
});

describe("tokens", () => {
  const fixed: TokenSituation = { speed: 1, isNarrated: false, hasRoute: () => true };
  const heartbeat = { quiet: true, token: { kind: "write", label: { key: "heartbeat" } } } as const;

  it("limits tokens and labels, prefers labelled messages, and never displaces a token", () => {
    const copy = message({ token: { kind: "replicate" } });
    const shown = withTokensFor([], [copy, ...Array.from({ length: 30 }, () => message())], fixed);
    expect(shown).toHaveLength(MAX_TOKENS);
    expect(shown.filter(({ hasLabel }) => hasLabel)).toHaveLength(MAX_LABELS);
    expect(shown.map((one) => one.message)).not.toContain(copy);
    expect(withTokensFor(shown, [message()], fixed)).toBe(shown);
  });

  it("skips routine messages, those without a route, and a second one between two parts", () => {
    const first = message();
    const others = [message(heartbeat), message({ from: first.from }), message({ to: "hidden/part" })];
    const shown = withTokensFor([], [first, ...others], {
      ...fixed,
      hasRoute: ({ to }) => to !== "hidden/part",
    });
    expect(shown.map((one) => one.message)).toEqual([first]);
  });

  it("shows only lost heartbeats while beats explain the rest", () => {
    const lost = message({ ...heartbeat, dropped: true });
    const shown = withTokensFor([], [message(), message({ dropped: true }), lost], {
      ...fixed,
      isNarrated: true,
    });
    expect(shown).toMatchObject([{ message: lost, leg: { isLost: true } }]);
  });

  it("takes the message's own time at a slow speed, and rests while paused", () => {
    const at = (speed: number): unknown => withTokensFor([], [message()], { ...fixed, speed })[0];
    expect([at(1), at(0.001), at(0)]).toMatchObject([
      { ms: 800 },
      { ms: 2000, rests: false },
      { rests: true },
    ]);
    expect([999, 1000, 2999, 3000].map((time) => isInFlight(message(), time))).toEqual([
      false,
      true,
      true,
      false,
    ]);
  });
});

it.each<[Partial<MessageView>, string | undefined]>([
  [{ shape: "traffic", quiet: true, code: 200 }, "request"],
  [{ shape: "traffic", quiet: true }, undefined],
  [{ shape: "traffic", code: 503 }, undefined],
  [{ shape: "traffic", quiet: true, dropped: true, stopped: { by: ["deny"], at: "receiver" } }, "blocked"],
  [{ shape: "call", dropped: true }, "lost"],
  [{ shape: "call", dropped: true, quiet: true }, undefined],
  [{ shape: "raft", dropped: true }, undefined],
])("the canvas shows %j as %s", (more, kind) => expect(markOf(message(more))?.kind).toBe(kind));

it.each<[Partial<Scene["traffic"]>, string[]]>([
  [{ failingIps: ["10.0.1.2"] }, ["worker-1/web-a/"]],
  [{ failingIps: ["10.0.1.2"], responses: [true] }, []],
  [{ failingIps: ["10.0.1.2"], shutOutBy: ["deny"] }, []],
  [{ failingIps: ["192.168.0.5"], cause: { key: "machine-down", name: "worker-2" } }, ["worker-2/"]],
  [{ cause: { key: "no-endpoints", name: "web" } }, [AT_SERVICE]],
])("with %j, failed requests end at %j", (more, ends) => {
  const traffic = {
    requestsPerSecond: 10,
    site: "",
    okShare: 0.5,
    lastError: "",
    shutOutBy: [],
    responses: [true, false],
    ...more,
  };
  const pods = {
    a: { ip: "10.0.1.2", node: "worker-1", name: "web-a" },
    b: { ip: "10.0.2.2", node: "worker-2", name: "web-b" },
  } as unknown as Scene["pods"];
  expect(failureEnds({ traffic, pods })).toEqual(ends);
});
