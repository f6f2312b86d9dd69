/** The leading window's side of a class: hosts the logs for the browser's other windows. */
import { REPLACED, type LogName } from "./entry";
import { KeptLog, type Kept, type Replaces } from "./kept-log";

/** `leader` identifies a window by the time at which it began to lead. */
export type Message =
  /** Polls for entries after these sequence numbers, which `leader` assigned. */
  | {
      readonly t: "ask";
      readonly leader: number;
      readonly from: Readonly<Partial<Record<LogName, number>>>;
    }
  | { readonly t: "here"; readonly leader: number }
  /** All retained entries after `from`, up to `to`. */
  | {
      readonly t: "told";
      readonly leader: number;
      readonly log: LogName;
      readonly from: number;
      readonly to: number;
      readonly entries: readonly Kept<unknown>[];
    }
  | { readonly t: "add"; readonly id: string; readonly log: LogName; readonly entry: unknown }
  | { readonly t: "added"; readonly id: string; readonly number: number };

const replaced = (log: LogName): Replaces<unknown> => REPLACED[log] as Replaces<unknown>;

/** True if the entry is for current readers only. */
export const isPassing = ({ log, entry }: Extract<Message, { t: "add" }>): boolean =>
  replaced(log)(entry) === "passing";

export class Keeper {
  /** The random fraction distinguishes windows that start in the same millisecond. */
  readonly leader = Date.now() + Math.random();
  readonly logs = {
    class: new KeptLog(replaced("class")),
    students: new KeptLog(replaced("students")),
    desk: new KeptLog(replaced("desk")),
  } as const;
  readonly #post: (message: Message) => void;

  constructor(post: (message: Message) => void) {
    this.#post = post;
    for (const log of Object.keys(this.logs) as LogName[])
      this.logs[log].read(0, (entry, number) => this.#tell(log, number - 1, [{ entry, number }]));
  }

  answer({ leader, from }: Extract<Message, { t: "ask" }>): void {
    this.#post({ t: "here", leader: this.leader });
    for (const [log, last] of Object.entries(from) as [LogName, number][]) {
      const known = leader === this.leader ? last : 0;
      if (known >= this.logs[log].last) continue;
      const entries: Kept<unknown>[] = [];
      this.logs[log].read(known, (entry, number) => entries.push({ entry, number }))();
      this.#tell(log, known, entries);
    }
  }

  async add({ id, log, entry }: Extract<Message, { t: "add" }>): Promise<void> {
    this.#post({ t: "added", id, number: await this.logs[log].append(entry) });
  }

  #tell(log: LogName, from: number, entries: readonly Kept<unknown>[]): void {
    this.#post({ t: "told", leader: this.leader, log, from, to: this.logs[log].last, entries });
  }
}
