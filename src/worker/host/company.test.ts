import { fc } from "../../sim/testing/property";
import { describe, expect, it } from "vitest";
import { MS, SECOND } from "../../sim/kernel/time";
import type {
  CaptionView,
  ClockView,
  ClusterConfig,
  Command,
  FromWorker,
  HistoryEntry,
  PageRequest,
  StandAnswer,
} from "../protocol/protocol";
import { Session } from "./session";

const CONFIG: ClusterConfig = { seed: 3, masters: 1, workers: 2, cloud: false, workload: "web", traffic: 5 };
const FRAME_MS = 16;

/** A session with a fake page that sends requests and collects messages. */
class Desk {
  entries: HistoryEntry[] = [];
  /** Number of published history entries that are still valid. */
  kept = 0;
  beats: CaptionView[] = [];
  /** The instants for which the page has a frame. */
  readonly pictures: number[] = [];
  foreseen: readonly CaptionView[] = [];
  foreseenUntil = 0;
  branch = 0;
  readonly #session: Session;
  #now = 0;
  #seq = 0;

  constructor() {
    this.#session = new Session(
      () => this.#now,
      (news) => this.#hear(news),
    );
  }

  #hear(news: FromWorker): void {
    if (news.t === "foreseen") ({ beats: this.foreseen, until: this.foreseenUntil } = news);
    if (news.t !== "history") return;
    this.entries.splice(news.kept, Infinity, ...news.entries);
    this.kept = Math.min(this.kept, news.kept);
  }

  ask(request: Exclude<PageRequest, { t: "bridge" | "focus" }>): unknown {
    let answer: unknown;
    this.#session.handle(request, (value) => (answer = value));
    this.#look();
    return answer;
  }

  run(ms: number): void {
    for (let passed = 0; passed < ms; passed += FRAME_MS) {
      this.#now += FRAME_MS;
      this.#session.tick(FRAME_MS);
      this.#look();
    }
  }

  #look(): void {
    const frame = this.#session.frame(++this.#seq);
    if (frame?.t === "snapshot") this.branch = frame.branch;
    if (frame?.t !== "frame") return;
    this.pictures.push(...(frame.passed ?? []).map(({ delta }) => delta.time), frame.delta.time);
    const { beat } = frame.delta;
    if (beat) this.beats.push(beat);
  }

  get clock(): ClockView {
    return this.#session.clockView();
  }

  get busy(): boolean {
    return this.#session.busy;
  }

  get hash(): string {
    return (this.#session.cluster as NonNullable<Session["cluster"]>).hash();
  }
}

/** The update for a follower: the leader's new entries and position. */
function news(of: Desk): Pick<Extract<PageRequest, { t: "led" }>, "kept" | "entries" | "stand"> {
  const { engine: _, ...stand } = of.ask({ t: "stand" }) as StandAnswer;
  const { kept } = of;
  of.kept = of.entries.length;
  return { kept, entries: of.entries.slice(kept), stand };
}

function pair(): { teacher: Desk; student: Desk } {
  const teacher = new Desk();
  teacher.ask({ t: "init", config: CONFIG });
  teacher.ask({ t: "play" });
  const student = new Desk();
  join(teacher, student);
  return { teacher, student };
}

function join(teacher: Desk, student: Desk): void {
  const { engine, ...stand } = teacher.ask({ t: "stand" }) as StandAnswer;
  student.ask({ t: "follow", lead: { config: CONFIG, engine, entries: [...teacher.entries], stand } });
  teacher.kept = teacher.entries.length;
}

const DEEDS: readonly Command[] = [
  { type: "power-off", host: "worker-1" },
  { type: "power-on", host: "worker-1" },
  { type: "cut", a: "worker-2", b: "*", direction: "both" },
  { type: "heal", a: "worker-2", b: "*" },
  { type: "add-worker" },
  { type: "set-traffic", requestsPerSecond: 30 },
];
const line = (id: number, text: string): Command => ({
  type: "shell",
  id: `line-${id}`,
  session: "1",
  line: text,
  width: 80,
});

describe("a cluster that follows another", () => {
  it("matches the leader at every compared instant, for any actions", () => {
    const deed = fc.oneof(
      fc.constantFrom<PageRequest["t"] | number>("undo", "pause", "play", "restart"),
      fc.nat(DEEDS.length + 1),
    );
    const steps = fc.array(fc.tuple(deed, fc.integer({ min: 50, max: 3000 })), {
      minLength: 4,
      maxLength: 10,
    });
    fc.assert(
      fc.property(steps, (doings) => {
        const { teacher, student } = pair();
        for (const [i, [what, ms]] of doings.entries()) {
          try {
            if (typeof what !== "number") teacher.ask({ t: what } as { t: "undo" });
            else if (what < DEEDS.length) teacher.ask({ t: "command", command: DEEDS[what] as Command });
            else
              teacher.ask({
                t: "command",
                command: line(i, `kubectl scale deployment/web --replicas=${what}`),
              });
          } catch {
            // An impossible action is rejected and changes nothing.
          }
          teacher.run(ms);
          student.ask({ t: "led", ...news(teacher) });
          student.run(ms / 2);
        }
        teacher.ask({ t: "pause" });
        student.ask({ t: "led", ...news(teacher) });
        student.run(3000);
        expect(student.clock).toMatchObject({
          time: teacher.clock.time,
          playing: false,
          led: { behind: 0, differs: false },
        });
        expect(student.hash).toBe(teacher.hash);
      }),
      { seed: 12, numRuns: 5 },
    );
  });

  it("never runs ahead, and shows the leader's beat", () => {
    const { teacher, student } = pair();
    teacher.ask({ t: "command", command: DEEDS[0] as Command });
    for (let i = 0; i < 12; i++) {
      teacher.run(1000);
      student.ask({ t: "led", ...news(teacher) });
      student.run(1000);
      expect(student.clock.time).toBeLessThanOrEqual(teacher.clock.time);
    }
    teacher.ask({ t: "pause" });
    student.ask({ t: "led", ...news(teacher) });
    student.run(2000);
    expect(teacher.beats.length).toBeGreaterThan(0);
    expect(student.beats.at(-1)).toEqual(teacher.beats.at(-1));
  });

  it("has a frame for the instant of each beat, not only a later one", () => {
    const { teacher, student } = pair();
    teacher.run(1000);
    teacher.ask({ t: "command", command: line(1, "kubectl scale deployment/web --replicas=5") });
    let told = -1;
    for (let i = 0; i < 1500; i++) {
      if (teacher.beats.length !== told || i % 60 === 0) student.ask({ t: "led", ...news(teacher) });
      told = teacher.beats.length;
      teacher.run(FRAME_MS);
      student.run(FRAME_MS);
    }
    const late = ({ pictures, beats }: Desk) =>
      beats.map(({ key, at, until = at }) => {
        const seen = pictures.find((time) => time >= until) ?? Infinity;
        return `${key} ${seen - until < 5 * MS}`;
      });
    expect(student.beats.length).toBeGreaterThan(4);
    expect(late(student)).toEqual(late(teacher).slice(-student.beats.length));
  });

  it("rewinds even if it learns of a rewind only after the leader has advanced again", () => {
    // The follower has either passed the divergence point or not yet reached it.
    for (const caughtUp of [3000, 0]) {
      const { teacher, student } = pair();
      teacher.run(1000);
      const back = { done: 0, time: teacher.clock.time };
      teacher.run(2000);
      student.ask({ t: "led", ...news(teacher) });
      student.run(caughtUp);
      teacher.ask({ t: "go", branch: teacher.branch, at: back });
      teacher.ask({ t: "command", command: DEEDS[0] as Command });
      teacher.ask({ t: "play" });
      teacher.run(6000);
      teacher.ask({ t: "pause" });
      student.ask({ t: "led", ...news(teacher) });
      student.run(6000);
      expect(student.clock).toMatchObject({ time: teacher.clock.time, led: { behind: 0, differs: false } });
      expect(student.hash).toBe(teacher.hash);
    }
  });

  it("detaches on a local action, and rejoins from the beginning", () => {
    const { teacher, student } = pair();
    teacher.run(500);
    student.ask({ t: "command", command: DEEDS[4] as Command });
    expect(student.clock.led).toBeUndefined();
    const { time } = student.clock;
    student.ask({ t: "led", ...news(teacher) });
    student.run(6000);
    expect(student.clock.time).toBeGreaterThan(time);
    join(teacher, student);
    student.run(100);
    expect(student.hash).toBe(teacher.hash);
  });

  it("rejects another build's history and invalid entries", () => {
    const { teacher, student } = pair();
    const { engine, ...stand } = teacher.ask({ t: "stand" }) as StandAnswer;
    const lead = { config: CONFIG, entries: [], stand };
    expect(() => student.ask({ t: "follow", lead: { ...lead, engine: `${engine}0` } })).toThrow(
      /another build/,
    );
    const entries = [{ at: 5, command: { type: "blow-up" } }] as unknown as HistoryEntry[];
    expect(() => student.ask({ t: "led", kept: 0, entries, stand })).toThrow(/blow-up/);
    expect(student.clock.led).toBeDefined();
  });
});

it("predicts the beats that follow", () => {
  const desk = new Desk();
  desk.ask({ t: "init", config: CONFIG });
  desk.ask({ t: "play" });
  desk.ask({ t: "command", command: DEEDS[0] as Command });
  desk.ask({ t: "pause" });
  desk.ask({ t: "foresee", on: true });
  // The lookahead's budget uses this clock, which is frozen while it works.
  desk.run(3000);
  const foreseen = desk.foreseen.slice(0, 3).map(({ key, at }) => ({ key, at }));
  expect(foreseen).toHaveLength(3);
  desk.ask({ t: "play" });
  desk.beats = [];
  for (let i = 0; i < 60 && desk.beats.length < 3; i++) desk.run(1000);
  expect(desk.beats.slice(0, 3).map(({ key, at }) => ({ key, at }))).toEqual(foreseen);
  expect((desk.foreseen[0]?.at ?? Infinity) - desk.clock.time).toBeGreaterThan(-SECOND);
});

it("discards its predictions immediately after an action", () => {
  const desk = new Desk();
  desk.ask({ t: "init", config: CONFIG, spare: true });
  desk.ask({ t: "foresee", on: true });
  // Being busy lets the lookahead start even while paused.
  expect(desk.busy).toBe(true);
  desk.run(3000);
  expect(desk.foreseenUntil - desk.clock.time).toBeGreaterThan(10 * 60 * SECOND);
  desk.ask({ t: "command", command: DEEDS[0] as Command });
  desk.run(FRAME_MS);
  expect(desk.foreseenUntil).toBe(desk.clock.time);
});

it("predicts no beats for an idle cluster", () => {
  const desk = new Desk();
  desk.ask({ t: "init", config: CONFIG });
  desk.ask({ t: "foresee", on: true });
  desk.run(3000);
  expect(desk.foreseen).toEqual([]);
  expect(desk.foreseenUntil - desk.clock.time).toBeGreaterThan(10 * 60 * SECOND);
});
