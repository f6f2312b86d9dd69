import { fc } from "../../../testing/harness/property";
import { itSampled } from "../../../testing/harness/soak";
import { expect, it } from "vitest";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import type { ClusterConfig, Command } from "../protocol/protocol";
import { Session } from "./session";

const CONFIG: ClusterConfig = { seed: 7, masters: 1, workers: 1, cloud: false, workload: "none", traffic: 0 };

const COMMANDS: readonly Command[] = [
  { type: "power-off", host: "worker-1" },
  { type: "power-on", host: "worker-1" },
  { type: "crash-process", host: "master-1", process: "etcd" },
  { type: "cut", a: "worker-1", b: "*", direction: "both" },
  { type: "add-worker" },
  { type: "shell", id: "s", session: "1", line: "kubectl create deployment web --image=nginx", width: 80 },
  { type: "shell", id: "g", session: "1", line: "kubectl get nodes", width: 80 },
];

type Request = Parameters<Session["handle"]>[0];

/** A session whose wall clock advances with each reading, so background work stops at arbitrary points. */
class Driver {
  #wall = 0;
  #branch = 0;
  readonly branches: number[] = [];
  readonly session = new Session(() => (this.#wall += 0.1));

  constructor(withStandby: boolean, seed = 7) {
    this.send({ t: "init", config: { ...CONFIG, seed }, withStandby });
  }

  /** @returns the response or the error */
  send(request: Request): unknown {
    let response: unknown;
    try {
      this.session.handle(request, (value) => (response = value));
    } catch (error) {
      return error;
    }
    while (this.session.moving) this.session.tick(1);
    const frame = this.session.frame(0);
    if (frame?.t === "snapshot") this.branches.push((this.#branch = frame.branch));
    return response;
  }

  run(span: number): void {
    this.send({ t: "run-until", time: (this.session.now ?? 0) + span });
  }

  idle(ticks = Infinity): void {
    for (let tick = 0; tick < ticks && this.session.busy; tick++) this.session.tick(1);
  }

  rewindTo(percent: number) {
    const { openedAt = 0, history } = this.session.cluster ?? {};
    const time = openedAt + Math.floor((((this.session.now ?? 0) - openedAt) * percent) / 100);
    const done = history?.entries.filter(({ at }) => at <= time).length ?? 0;
    return { t: "go", branch: this.#branch, at: { time, done } } as const;
  }

  /** Replays at most `steps` for a request. @returns the progress, if that was not enough */
  prepare(request: Request, steps: number): number | undefined {
    let left = steps;
    return this.session.prepareSeek(request, () => left-- > 0);
  }

  get state(): unknown {
    return [this.session.cluster?.hash(), this.send({ t: "save" })];
  }
}

const move = fc.record({
  kind: fc.constantFrom("act", "act", "act", "undo", "undo", "view", "rewind", "cancel", "switch", "restart"),
  span: fc.constantFrom(0, 0, 1, SECOND, 7 * SECOND, 20 * SECOND),
  command: fc.constantFrom(...COMMANDS),
  percent: fc.nat(100),
  ticks: fc.constantFrom(0, 1, 3, 10, Infinity),
});

itSampled([3], [8])(
  "gives the same hashes and saved session with and without standbys, in %i runs",
  async (numRuns) => {
    const property = fc.property(
      fc.nat(1000),
      fc.array(move, { minLength: 12, maxLength: 14 }),
      (seed, moves) => {
        const drivers = [new Driver(true, seed), new Driver(false, seed)];
        if (seed % 3 === 0) for (const driver of drivers) driver.run(9 * MINUTE);
        for (const { kind, span, command, percent, ticks } of moves) {
          const [pooled, plain] = drivers.map((driver) => {
            if (span > 0) driver.run(span);
            const rewind = driver.rewindTo(percent);
            if (kind === "view" || kind === "rewind") driver.send({ t: "viewing", at: rewind.at });
            driver.idle(ticks);
            if (kind === "cancel") driver.prepare(rewind, percent);
            const branch = driver.branches[percent % driver.branches.length] ?? 0;
            const requests: Record<string, Request> = {
              act: { t: "command", command },
              undo: { t: "undo" },
              restart: { t: "restart" },
              switch: { t: "go", branch },
              rewind,
            };
            return [requests[kind] && driver.send(requests[kind]), driver.state];
          });
          expect(pooled).toEqual(plain);
        }
      },
    );
    await fc.assert(property, { seed: 20_261_229, numRuns });
  },
);

function afterThreeActions(withStandby = true, isTabHidden = false): Driver {
  const driver = new Driver(withStandby);
  driver.session.background.isTabHidden = isTabHidden;
  for (const command of COMMANDS.slice(0, 3)) {
    driver.run(10 * SECOND);
    driver.send({ t: "command", command });
  }
  driver.idle();
  return driver;
}

it("replays nothing for three Undos in a row", () => {
  const driver = afterThreeActions();
  for (const left of [2, 1, 0]) {
    const undo = { t: "undo" } as const;
    expect(driver.prepare(undo, 2)).toBeUndefined();
    driver.send(undo);
    expect(driver.session.clockView().marks).toHaveLength(left);
  }
});

it("advances a standby to the viewed instant, and keeps the one for Undo", () => {
  const driver = afterThreeActions();
  driver.run(MINUTE);
  const rewind = driver.rewindTo(90);
  driver.send({ t: "viewing", at: rewind.at });
  driver.idle();
  expect([driver.prepare(rewind, 2), driver.prepare({ t: "undo" }, 2)]).toEqual([undefined, undefined]);
});

it("builds no standby in a hidden tab until it is shown", () => {
  const driver = afterThreeActions(true, true);
  expect(driver.prepare({ t: "undo" }, 2)).toBeLessThan(0.1);
  driver.session.background.isTabHidden = false;
  driver.idle();
  expect(driver.prepare({ t: "undo" }, 2)).toBeUndefined();
});

it("reports growing progress, and changes nothing until the request is handled", () => {
  const driver = afterThreeActions(false);
  const before = driver.state;
  const undo = { t: "undo" } as const;
  const first = driver.prepare(undo, 50) ?? 1;
  expect(driver.prepare(undo, 50)).toBeGreaterThan(first);
  expect(driver.prepare(undo, Infinity)).toBeUndefined();
  expect(driver.state).toEqual(before);
});
