/** One page's connection to a class, with its permissions and rate limit. */
import type { WebSocket } from "ws";
import { COMPACTION_KEYS, type LogName } from "../../class/entry";
import type { CompactionKeyOf } from "../../class/kept-log";
import type { Role } from "../../class/offer";
import { parseStudentEntry } from "../../class/student-entry";
import type { ToPage, ToServer } from "../../class/wire";
import { Allowance } from "./limits";
import { Reading, type Line } from "./reading";
import type { Shelf } from "./shelf";

/** WebSocket close codes for unsupported data and policy violation. */
const UNSUPPORTED = 1003;
const POLICY = 1008;

/** Per page. */
const MAX_READINGS = 8;
/** Student updates reach the teacher's page at most this often, regardless of class size. */
const GATHER_MS = 100;

const MAY: Readonly<Record<Role, Readonly<Record<"read" | "append", readonly LogName[]>>>> = {
  student: { read: ["class"], append: ["students"] },
  console: { read: ["class", "students", "desk"], append: ["class", "students", "desk"] },
  teacher: { read: ["class", "students", "desk"], append: ["class", "students", "desk"] },
};

/** Message burst and rate per second. A device sends one every ten seconds and on each click. */
const allowanceOf = (role: Role): Allowance =>
  role === "student" ? new Allowance(30, 3) : new Allowance(5000, 500);

export class Member {
  readonly #socket: WebSocket;
  readonly #role: Role;
  readonly #shelf: Shelf;
  readonly #allowance: Allowance;
  readonly #readings = new Map<number, Reading>();
  /** A student device's id, and the number of its latest entry. */
  #who = "";
  #said = 0;

  constructor(socket: WebSocket, role: Role, shelf: Shelf) {
    this.#socket = socket;
    this.#role = role;
    this.#shelf = shelf;
    this.#allowance = allowanceOf(role);
    socket.on("message", (data: Buffer, isBinary: boolean) => {
      if (socket.readyState !== socket.OPEN) return;
      if (!this.#allowance.take()) socket.close(POLICY, "too many messages");
      else if (isBinary || !this.#take(data.toString("utf8"))) socket.close(UNSUPPORTED, "not understood");
    });
    socket.on("close", () => this.#leave());
    socket.on("error", () => socket.terminate());
    this.#send({ t: "hello", life: shelf.life });
  }

  get isThere(): boolean {
    return this.#socket.readyState === this.#socket.OPEN;
  }

  #leave(): void {
    for (const reading of this.#readings.values()) reading.stop();
    this.#shelf.logs.students.forget(this.#said);
  }

  #send(message: ToPage): void {
    this.#socket.send(JSON.stringify(message));
  }

  /** @returns whether the message is valid */
  #take(text: string): boolean {
    const message = messageIn(text);
    if (message === undefined) return false;
    if (message.t === "append") return this.#append(message);
    this.#readings.get(message.id)?.stop();
    this.#readings.delete(message.id);
    if (message.t === "stop") return true;
    if (!MAY[this.#role].read.includes(message.log) || this.#readings.size >= MAX_READINGS) return false;
    const log = this.#shelf.logs[message.log];
    const gather = message.log === "students" ? GATHER_MS : 0;
    this.#readings.set(message.id, new Reading(log, message.from, message.id, this.#socket, gather));
    return true;
  }

  #append({ id, log, entry, after }: Extract<ToServer, { t: "append" }>): boolean {
    const refuse = (why: string): true => {
      this.#send({ t: "refused", id, why });
      return true;
    };
    if (!MAY[this.#role].append.includes(log)) return refuse("only the teacher writes this");
    const line = this.#role === "student" ? this.#lineOfStudent(entry) : lineOf(log, entry);
    if (line === undefined) return false;
    const added = this.#shelf.add(log, line, id, this, after);
    if (!added.ok) return refuse(added.error);
    if (this.#role === "student") this.#said = added.value;
    this.#send({ t: "added", id, number: added.value });
    return true;
  }

  /** A connection may use only one student id. */
  #lineOfStudent(value: unknown): Line | undefined {
    const entry = parseStudentEntry(value);
    if (entry === undefined || (this.#who !== "" && this.#who !== entry.who)) return undefined;
    this.#who = entry.who;
    return lineOf("students", entry);
  }
}

function lineOf(log: LogName, entry: unknown): Line {
  return {
    bytes: Buffer.from(`${JSON.stringify(entry)}}`),
    word: (COMPACTION_KEYS[log] as CompactionKeyOf<unknown>)(entry),
  };
}

const isLog = (name: unknown): name is LogName =>
  typeof name === "string" && Object.hasOwn(COMPACTION_KEYS, name);
const isNumber = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** @returns undefined for an invalid message */
function messageIn(text: string): ToServer | undefined {
  let message: Partial<Record<"t" | "id" | "log" | "from" | "entry" | "after", unknown>> | null;
  try {
    message = JSON.parse(text) as typeof message;
  } catch {
    return undefined;
  }
  if (typeof message !== "object" || message === null || !isNumber(message.id)) return undefined;
  const { t, log, from, entry, after } = message;
  const makesSense =
    t === "stop" ||
    (isLog(log) &&
      ((t === "read" && isNumber(from)) ||
        (t === "append" &&
          typeof entry === "object" &&
          entry !== null &&
          (after === undefined || isNumber(after)))));
  return makesSense ? (message as ToServer) : undefined;
}
