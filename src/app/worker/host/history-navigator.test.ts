/** An instant of a session is identical however it is reached. */
import { fc } from "../../../testing/harness/property";
import { itSampled } from "../../../testing/harness/soak";
import { describe, expect } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import type { ClusterConfig, Command, PageRequest } from "../protocol/protocol";
import { Session } from "./session";

const CONFIG: ClusterConfig = { seed: 7, masters: 1, workers: 1, cloud: false, workload: "none", traffic: 0 };

/** The wall clock is frozen, so work never runs out of budget. */
const newSession = (): Session => new Session(() => 0);

function sendRequest(session: Session, request: Exclude<PageRequest, { t: "bridge" | "focus" }>): unknown {
  let response: unknown;
  session.handle(request, (value) => (response = value));
  return response;
}

function wait(session: Session, time: number): void {
  sendRequest(session, { t: "run-until", time: session.clockView().time + time });
  session.tick(1);
}

interface Stand {
  readonly branch: number;
  readonly time: number;
  readonly hash: string;
}

function standOf(session: Session): Stand {
  const frame = session.frame(0);
  const branch = frame?.t === "snapshot" ? frame.branch : 0;
  return { branch, time: session.clockView().time, hash: session.cluster?.hash() ?? "" };
}

const COMMANDS: readonly Command[] = [
  { type: "power-off", host: "worker-1" },
  { type: "power-on", host: "worker-1" },
  { type: "crash-process", host: "master-1", process: "etcd" },
  { type: "cut", a: "worker-1", b: "*", direction: "both" },
  { type: "heal", a: "worker-1", b: "*" },
  { type: "add-worker" },
  { type: "shell", id: "s", session: "1", line: "kubectl create deployment web --image=nginx", width: 80 },
  { type: "shell", id: "g", session: "1", line: "kubectl get nodes", width: 80 },
];

describe("random sessions", () => {
  const step = fc.record({
    wait: fc.integer({ min: 0, max: 9 * SECOND }),
    command: fc.constantFrom(...COMMANDS),
  });
  interface Story {
    readonly seed: number;
    readonly withStandby: boolean;
    readonly steps: readonly { readonly wait: number; readonly command: Command }[];
    readonly back: number;
    readonly other: Command;
  }
  const story: fc.Arbitrary<Story> = fc.record({
    seed: fc.nat(1000),
    withStandby: fc.nat(3).map((one) => one === 0),
    steps: fc.array(step, { minLength: 1, maxLength: 4 }),
    /** The branch point, as a percentage of the run. */
    back: fc.nat(99),
    other: fc.constantFrom(...COMMANDS),
  });

  itSampled([5], [20])("return to identical states, and reopen as saved, in %i runs", async (numRuns) => {
    const session = newSession();
    const opened = newSession();
    const act = (command: Command): void => {
      // Earlier commands may make this one invalid.
      try {
        sendRequest(session, { t: "command", command });
      } catch {}
    };
    const run = ({ seed, withStandby, steps, back, other }: Story): void => {
      sendRequest(session, { t: "init", config: { ...CONFIG, seed }, withStandby });
      const from = session.clockView().time;
      for (const { wait: time, command } of steps) {
        wait(session, time);
        act(command);
      }
      wait(session, SECOND);
      const first = standOf(session);
      const entries = session.cluster?.history.entries ?? [];

      const time = from + Math.floor(((first.time - from) * back) / 100);
      const done = entries.filter(({ at }) => at <= time).length;
      sendRequest(session, { t: "go", branch: first.branch, at: { time, done } });
      act(other);
      wait(session, SECOND);
      const second = standOf(session);

      sendRequest(session, { t: "go", branch: first.branch });
      expect(standOf(session)).toEqual(first);

      const text = sendRequest(session, { t: "save" }) as string;
      sendRequest(opened, { t: "open", text });
      expect(sendRequest(opened, { t: "save" })).toBe(text);
      expect(opened.cluster?.hash()).toBe(first.hash);
      expect(second.branch).not.toBe(first.branch);
    };
    await fc.assert(fc.property(story, run), { seed: 20_261_218, numRuns });
  });
});
