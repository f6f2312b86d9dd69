/** One channel from this stage to remote viewers. Only one of the stages on a channel leads. */
import {
  LEADER_HEARTBEAT_MS,
  type ClassEntry,
  type TeacherConsoleState,
  type ConsoleAction,
  type ConsoleEntry,
} from "../../../class/entry";
import type { MemoryLog } from "../../../class/memory-log";
import type { ClassLogs } from "../../../class/log";
import { LogPublisher, type PublisherStatus } from "./log-publisher";
import { CoalescingWriter } from "./coalescing-writer";

/**
 * A takeover is retried for this long, which covers two stages starting at once. A stage that reconnects later does
 * not displace the leader.
 */
const TAKEOVER_WINDOW_MS = 30_000;
/** A server that has not acknowledged an entry for this long counts as unreachable, although its socket is open. */
const STALL_MS = 3000;

/** The stage's interface to its channels. */
export interface ChannelHost {
  /** The outgoing log, with all that a late joiner needs. */
  readonly broadcastLog: MemoryLog<ClassEntry>;
  readonly consoleState: () => TeacherConsoleState;
  readonly onStudentEntry: (entry: unknown) => void;
  readonly carryOut: (action: Exclude<ConsoleAction, "hand-over">) => void;
  readonly connected: (connected: boolean) => void;
  /** Called when the channel has had nothing to publish for a while. */
  readonly idle?: (() => void) | undefined;
  /** Called with the id of the class that another stage leads, while this one is refused. */
  readonly onOtherClass?: ((id: string) => void) | undefined;
  /** Called when leadership changes, or the class log rejects an entry. */
  readonly changed: () => void;
}

export class ClassChannel {
  readonly #open: () => ClassLogs;
  readonly #host: ChannelHost;
  #logs: ClassLogs | undefined;
  #publisher: LogPublisher | undefined;
  #consoleWriter: CoalescingWriter<ConsoleEntry> | undefined;
  #stuck = "";
  /** End of the takeover window, in wall time, which advances while a device sleeps. */
  #takeOverUntil = 0;
  /** Another stage leads, so console actions are not for this one. */
  #refused = false;
  #isSocketOpen = false;
  #stopReading: (() => void) | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(open: () => ClassLogs, host: ChannelHost) {
    this.#open = open;
    this.#host = host;
  }

  get state(): "leads" | "tries" | "elsewhere" {
    return this.#logs === undefined ? "elsewhere" : this.#consoleWriter === undefined ? "tries" : "leads";
  }

  /** The reason the class log rejects the next entry; "" if it does not. */
  get stuck(): string {
    return this.#stuck;
  }

  /** Retries the rejected entry. */
  retry(): void {
    this.#publisher?.retry();
  }

  /** `takeOver`: replace the current leader. */
  lead(takeOver: boolean): void {
    if (takeOver) this.#takeOverUntil = Date.now() + TAKEOVER_WINDOW_MS;
    if (this.#logs !== undefined) return;
    const logs = this.#open();
    this.#logs = logs;
    logs.onConnected((isOpen) => this.#host.connected((this.#isSocketOpen = isOpen)));
    const onStatus = (status: PublisherStatus): void => {
      this.#refused = status.t === "refused";
      if (this.#refused) {
        this.#readOtherClass(logs);
        if (Date.now() < this.#takeOverUntil)
          void logs.desk.append({ t: "do", deed: "hand-over" }).catch(() => undefined);
        return;
      }
      this.#stopReading?.();
      this.#stopReading = undefined;
      if (status.t === "elsewhere") {
        this.leave();
        return;
      }
      this.#stuck = status.t === "stuck" ? status.why : "";
      this.#subscribe(logs);
      this.#host.changed();
    };
    this.#publisher = new LogPublisher(this.#host.broadcastLog, logs.class, onStatus, (isBusy) =>
      this.#watch(isBusy),
    );
  }

  #readOtherClass(logs: ClassLogs): void {
    const { onOtherClass } = this.#host;
    if (onOtherClass)
      this.#stopReading ??= logs.class.read(0, (entry) => entry.t === "class" && onOtherClass(entry.id));
  }

  /** Each timer starts from an acknowledgement, because a hidden tab delays chained timers by up to a minute. */
  #watch(isBusy: boolean): void {
    const { connected, idle } = this.#host;
    clearTimeout(this.#timer);
    if (isBusy) this.#timer = setTimeout(() => connected(false), STALL_MS);
    else {
      connected(this.#isSocketOpen);
      if (idle) this.#timer = setTimeout(idle, LEADER_HEARTBEAT_MS);
    }
  }

  /** Subscribes to student reports and console actions once this stage leads. */
  #subscribe(logs: ClassLogs): void {
    if (this.#consoleWriter !== undefined) return;
    const { onStudentEntry, carryOut } = this.#host;
    this.#consoleWriter = new CoalescingWriter(logs.desk);
    logs.students.read(0, onStudentEntry);
    logs.desk.read(0, (entry) => {
      if (entry.t !== "do" || this.#refused) return;
      if (entry.deed === "hand-over") this.leave();
      else carryOut(entry.deed);
    });
    this.updateConsole();
  }

  /** Sends the current state to the teacher's console. */
  updateConsole(): void {
    void this.#consoleWriter?.write({ t: "desk", desk: this.#host.consoleState() });
  }

  /** Gives up the lead and closes the channel. */
  leave(): void {
    clearTimeout(this.#timer);
    this.#publisher?.close();
    this.#logs?.close();
    this.#logs = undefined;
    this.#stopReading = undefined;
    this.#consoleWriter = undefined;
    this.#stuck = "";
    this.#host.changed();
  }
}
