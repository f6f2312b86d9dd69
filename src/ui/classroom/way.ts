/** One channel from this stage to remote viewers. Only one of the stages on a channel leads. */
import type { ClassEntry, TeacherConsoleState, ConsoleAction, ConsoleEntry } from "../../class/entry";
import type { MemoryLog } from "../../class/kept-log";
import type { ClassLogs } from "../../class/log";
import { Line } from "./line";
import { Newest } from "./newest";

/**
 * A takeover is retried for this long, which covers two stages starting at once. A stage that reconnects later does
 * not displace the leader.
 */
const WANTED_MS = 30_000;

/** The stage's interface to its channels. */
export interface Teller {
  /** The outgoing log, with all that a late joiner needs. */
  readonly told: MemoryLog<ClassEntry>;
  readonly desk: () => TeacherConsoleState;
  readonly hearStudent: (entry: unknown) => void;
  readonly carryOut: (deed: Exclude<ConsoleAction, "hand-over">) => void;
  readonly connected: (connected: boolean) => void;
  /** Called when leadership changes, or the class log rejects an entry. */
  readonly changed: () => void;
}

export class Way {
  readonly #open: () => ClassLogs;
  readonly #teller: Teller;
  #logs: ClassLogs | undefined;
  #line: Line | undefined;
  #desk: Newest<ConsoleEntry> | undefined;
  #stuck = "";
  /** End of the takeover window, in wall time, which advances while a device sleeps. */
  #insteadUntil = 0;
  /** Another stage leads, so console actions are not for this one. */
  #refused = false;

  constructor(open: () => ClassLogs, teller: Teller) {
    this.#open = open;
    this.#teller = teller;
  }

  get state(): "leads" | "tries" | "elsewhere" {
    return this.#logs === undefined ? "elsewhere" : this.#desk === undefined ? "tries" : "leads";
  }

  /** The reason the class log rejects the next entry; "" if it does not. */
  get stuck(): string {
    return this.#stuck;
  }

  /** Retries the rejected entry. */
  goOn(): void {
    this.#line?.goOn();
  }

  /** `takeOver`: replace the current leader. */
  lead(instead: boolean): void {
    if (instead) this.#insteadUntil = Date.now() + WANTED_MS;
    if (this.#logs !== undefined) return;
    const logs = this.#open();
    this.#logs = logs;
    logs.onConnected(this.#teller.connected);
    this.#line = new Line(this.#teller.told, logs.class, (standing) => {
      this.#refused = standing.t === "refused";
      if (this.#refused) {
        if (Date.now() < this.#insteadUntil)
          void logs.desk.append({ t: "do", deed: "hand-over" }).catch(() => undefined);
        return;
      }
      if (standing.t === "elsewhere") {
        this.leave();
        return;
      }
      this.#stuck = standing.t === "stuck" ? standing.why : "";
      this.#sitDown(logs);
      this.#teller.changed();
    });
  }

  /** Subscribes to student reports and console actions once this stage leads. */
  #sitDown(logs: ClassLogs): void {
    if (this.#desk !== undefined) return;
    const { hearStudent, carryOut } = this.#teller;
    this.#desk = new Newest(logs.desk);
    logs.students.read(0, hearStudent);
    logs.desk.read(0, (entry) => {
      if (entry.t !== "do" || this.#refused) return;
      if (entry.deed === "hand-over") this.leave();
      else carryOut(entry.deed);
    });
    this.tellDesk();
  }

  /** Sends the current state to the teacher's console. */
  tellDesk(): void {
    void this.#desk?.say({ t: "desk", desk: this.#teller.desk() });
  }

  /** Gives up the lead and closes the channel. */
  leave(): void {
    this.#line?.close();
    this.#logs?.close();
    this.#logs = undefined;
    this.#desk = undefined;
    this.#stuck = "";
    this.#teller.changed();
  }
}
