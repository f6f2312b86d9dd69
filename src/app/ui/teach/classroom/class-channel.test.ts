import { afterEach, beforeEach, expect, it, vi } from "vitest";
import {
  COMPACTION_KEYS,
  type ClassEntry,
  type TeacherConsoleState,
  type ConsoleEntry,
  type StudentEntry,
} from "../../../class/entry";
import { MemoryLog, AppendRefusedError } from "../../../class/memory-log";
import type { ClassLogs } from "../../../class/log";
import { ClassChannel } from "./class-channel";

/** A class server. The first page to send `begin` leads until it disconnects. */
class FakeClassServer {
  log = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  readonly students = new MemoryLog<StudentEntry>(COMPACTION_KEYS.students);
  readonly consoleLog = new MemoryLog<ConsoleEntry>(COMPACTION_KEYS.desk);
  #leader: ClassLogs | undefined;

  open(): ClassLogs {
    const append = (entry: ClassEntry, after?: number): Promise<number> => {
      const begins = entry.t === "begin" && after === undefined;
      if (begins ? (this.#leader ?? logs) !== logs : this.#leader !== logs)
        return Promise.reject(new AppendRefusedError("somebody else leads"));
      this.#leader = logs;
      return this.log.append(entry, after);
    };
    const logs: ClassLogs = {
      class: { append, read: (from, received) => this.log.read(from, received) },
      students: this.students,
      desk: this.consoleLog,
      onConnected(notify) {
        notify(true);
        return () => {};
      },
      close: () => {
        if (this.#leader === logs) this.#leader = undefined;
      },
    };
    return logs;
  }

  restart(): void {
    this.#leader = undefined;
    this.log = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  }

  get entries(): string[] {
    const statuses: string[] = [];
    this.log.read(0, (entry) => statuses.push(entry.t === "history" ? `history ${entry.kept}` : entry.t))();
    return statuses;
  }
}

const begin = { t: "begin", format: 1, engine: "e", config: {} } as ClassEntry;
const history = (kept: number): ClassEntry => ({ t: "history", kept, entries: [] });
const board: ClassEntry = { t: "board", board: null };

function stage(server: FakeClassServer, ...entries: readonly ClassEntry[]) {
  const broadcastLog = new MemoryLog<ClassEntry>(COMPACTION_KEYS.class);
  for (const entry of entries) void broadcastLog.append(entry);
  const received: string[] = [];
  const classes: string[] = [];
  const way = new ClassChannel(() => server.open(), {
    broadcastLog,
    consoleState: () => ({ say: "" }) as TeacherConsoleState,
    onStudentEntry: (entry) => received.push((entry as StudentEntry).who),
    carryOut: (action) => received.push(action),
    connected: () => {},
    changed: () => {},
    onOtherClass: (id) => classes.push(id),
  });
  return { broadcastLog, classes, received, way };
}

const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("publishes all entries in order, also after a server restart", async () => {
  const server = new FakeClassServer();
  const { broadcastLog, way } = stage(server, begin, history(0), board);
  way.lead(false);
  void broadcastLog.append(history(1));
  await pass(0);
  expect(server.entries).toEqual(["begin", "history 0", "board", "history 1"]);
  server.restart();
  void broadcastLog.append(board);
  await pass(1000);
  expect(server.entries).toEqual(["begin", "history 0", "history 1", "board"]);
  way.leave();
  void broadcastLog.append(history(2));
  await pass(1000);
  expect(server.entries).toHaveLength(4);
});

it("waits for a stage that is about to leave", async () => {
  const server = new FakeClassServer();
  const [old, next] = [stage(server, begin), stage(server, begin)];
  old.way.lead(false);
  next.way.lead(false);
  await pass(1500);
  expect(next.way.state).toBe("tries");
  old.way.leave();
  await pass(1000);
  expect(next.way.state).toBe("leads");
});

it("leads after a takeover request, whether or not another stage was first", async () => {
  const alone = stage(new FakeClassServer(), begin);
  alone.way.lead(true);
  const server = new FakeClassServer();
  const [first, second] = [stage(server, begin), stage(server, begin)];
  first.way.lead(false);
  second.way.lead(true);
  await pass(2000);
  expect([alone, first, second].map(({ way }) => way.state)).toEqual(["leads", "elsewhere", "leads"]);
});

it("honours a takeover request made while it is still retrying", async () => {
  const server = new FakeClassServer();
  const [first, second] = [stage(server, begin), stage(server, begin)];
  first.way.lead(false);
  second.way.lead(false);
  await pass(500);
  second.way.lead(true);
  await pass(3000);
  expect([first, second].map(({ way }) => way.state)).toEqual(["elsewhere", "leads"]);
});

it.each([
  ["takes over from a stage that started at the same time", 0, ["leads", "elsewhere"]],
  ["does not take over after a long disconnection", 60_000, ["elsewhere", "leads"]],
])("%s", async (_what, away, states) => {
  const server = new FakeClassServer();
  const [wanted, other] = [stage(server, begin), stage(server, begin)];
  wanted.way.lead(true);
  await pass(away);
  server.restart();
  other.way.lead(false);
  await pass(0);
  void wanted.broadcastLog.append(board);
  await pass(10_000);
  expect([wanted, other].map(({ way }) => way.state)).toEqual(states);
});

it("replaces another leader only on request, and then receives the class's entries", async () => {
  const server = new FakeClassServer();
  const [first, second] = [stage(server, begin), stage(server, begin, history(7))];
  first.way.lead(false);
  await pass(0);
  second.way.lead(false);
  await pass(10_000);
  expect([first.way.state, second.way.state]).toEqual(["leads", "elsewhere"]);
  await server.consoleLog.append({ t: "do", deed: "play" });
  second.way.lead(true);
  await pass(2000);
  expect([first.way.state, second.way.state]).toEqual(["elsewhere", "leads"]);
  expect(server.entries).toEqual(["begin", "history 7"]);
  await server.students.append({ who: "somebody", alone: false });
  await server.consoleLog.append({ t: "do", deed: "undo" });
  expect(first.received[0]).toBe("play");
  expect(second.received).toEqual(["somebody", "undo"]);
});

it("learns the id of the class that another stage leads", async () => {
  const server = new FakeClassServer();
  stage(server, begin, { t: "class", id: "monday" }).way.lead(false);
  await vi.advanceTimersByTimeAsync(0);
  const second = stage(server, begin, { t: "class", id: "own" });
  second.way.lead(true);
  await vi.advanceTimersByTimeAsync(3000);
  expect([second.way.state, second.classes]).toEqual(["leads", ["monday"]]);
});
