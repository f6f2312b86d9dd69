/** Checks how long each caption of a story is displayed, in wall time. */
import { describe, expect, it } from "vitest";
import { SECOND } from "../../sim/kernel/time";
import type { CaptionView, ClusterConfig, Command } from "../protocol/protocol";
import { Session } from "./session";

const CONFIG: ClusterConfig = { seed: 1, masters: 3, workers: 3, cloud: true, workload: "web", traffic: 10 };
const FRAME_MS = 16;
/** The reading time that the page reports. */
const READS_MS = 4000;

interface Told {
  readonly beat: CaptionView;
  /** Wall time at which the beat appeared, in milliseconds. */
  readonly at: number;
}

/** Applies a command and collects timed beats until `last` is satisfied. */
function storyOf(session: Session, command: Command, last: (told: readonly Told[]) => boolean): Told[] {
  const told: Told[] = [];
  let wall = 0;
  session.handle({ t: "command", command }, () => undefined);
  while (!last(told) || session.pacer.holding) {
    if (wall > 120_000)
      throw new Error(`not told within two minutes: ${told.map(({ beat }) => beat.key).join()}`);
    session.tick(FRAME_MS);
    wall += FRAME_MS;
    const frame = session.frame(0);
    const beat = frame?.t === "frame" ? frame.delta.beat : undefined;
    if (!beat) continue;
    told.push({ beat, at: wall });
    session.handle({ t: "linger", beat: beat.id, ms: READS_MS }, () => undefined);
  }
  return [...told, { beat: told.at(-1)?.beat as CaptionView, at: wall }];
}

function playing(): Session {
  const session = new Session(() => 0);
  session.handle({ t: "init", config: CONFIG }, () => undefined);
  session.handle({ t: "play" }, () => undefined);
  session.frame(0);
  return session;
}

const keysOf = (told: readonly Told[]): string[] => told.slice(0, -1).map(({ beat }) => beat.key);
const standing = (told: readonly Told[]): number[] =>
  told.slice(1).map(({ at }, i) => at - (told[i]?.at ?? 0));

describe("the director", () => {
  it("gives each caption of a worker failure its reading time, and the story about a minute", () => {
    const isOver = (told: readonly Told[]): boolean =>
      told.some(({ beat }) => beat.key === "deployments-done" && beat.values.names.includes("web"));
    const told = storyOf(playing(), { type: "power-off", host: "worker-2" }, isOver);
    const keys = keysOf(told);
    expect(keys.slice(0, 7)).toEqual([
      "power-lost",
      "users-fail",
      "node-silent",
      "pods-evicted",
      "pods-created",
      "pods-placed",
      "pods-found",
    ]);
    // coredns gets its own closing beat only if it finishes first.
    expect(new Set(keys.slice(7))).toEqual(new Set(["deployments-done"]));
    expect(told.at(-1)?.beat.values).toMatchObject({ names: ["web"], gaps: [{ isAgain: true }] });
    expect(Math.min(...standing(told))).toBeGreaterThanOrEqual(2500);
    const whole = told.at(-1)?.at ?? 0;
    expect(whole).toBeGreaterThan(25_000);
    expect(whole).toBeLessThan(60_000);
  });

  it("narrates the loss of the leader and of quorum, then returns to real time", () => {
    const session = playing();
    const elected = storyOf(session, { type: "power-off", host: "master-3" }, (told) =>
      told.some(({ beat }) => beat.key === "leases-taken"),
    );
    expect(keysOf(elected)).toEqual(expect.arrayContaining(["power-lost", "etcd-leads", "leases-taken"]));
    const lead = elected.find(({ beat }) => beat.key === "etcd-leads");
    expect(lead?.beat.values).toMatchObject({ votes: 2, members: 3 });
    const lost = storyOf(session, { type: "power-off", host: "master-2" }, (told) =>
      told.some(({ beat }) => beat.key === "quorum-lost"),
    );
    expect(keysOf(lost).slice(0, 2)).toEqual(["power-lost", "quorum-lost"]);
    session.tick(FRAME_MS);
    expect(session.clockView().speed).toBe(1);
  });

  it("responds to a request immediately while a beat is held", () => {
    const session = playing();
    session.handle({ t: "command", command: { type: "power-off", host: "worker-2" } }, () => undefined);
    while (!session.pacer.holding) session.tick(FRAME_MS);
    const before = session.now ?? 0;
    let status = 0;
    const request = { method: "GET", path: "/api/v1/nodes" } as const;
    session.handle({ t: "request", request }, (answer) => ({ status } = answer as { status: number }));
    expect(status).toBe(200);
    expect((session.now ?? 0) - before).toBeLessThan(SECOND);
  });
});
