/** In-memory store for a class's three logs. */
import { isPartKey, type LogName } from "../../../app/class/entry";
import { MemoryLog } from "../../../app/class/memory-log";
import { err, ok, type Result } from "../../../shared/result";
import { secret } from "../guard";
import type { EncodedEntry } from "./log-subscription";

/** Limit on the class log's size since the class last began. */
const MAX_BYTES = 64 * 1024 * 1024;
/** Per-entry overhead. */
const ENTRY_BYTES = 200;

/** A writer of the class log. While one is connected, no other can begin a class. */
export interface Writer {
  readonly isConnected: boolean;
}

export class ClassLogStore {
  /** Distinguishes these logs from those of another or a restarted server. */
  readonly instanceId = secret();
  readonly logs: Readonly<Record<LogName, MemoryLog<EncodedEntry>>> = {
    class: new MemoryLog((line) => line.word),
    students: new MemoryLog((line) => line.word),
    desk: new MemoryLog((line) => line.word),
  };
  #leader: Writer | undefined;
  /** The latest append to the class log. */
  #newest = { id: -1, number: 0 };
  #bytes = 0;

  /** @param id deduplicates an entry that is resent after a lost acknowledgement */
  add(log: LogName, line: EncodedEntry, id: number, writer: Writer, after?: number): Result<number, string> {
    const kept = this.logs[log];
    if (log === "class") {
      if (id === this.#newest.id) return ok(this.#newest.number);
      const other = this.#leader !== writer && this.#leader?.isConnected === true;
      if (after === undefined ? other : after !== kept.last)
        return err("another teacher is leading this class");
      const bytes = line.bytes.length + ENTRY_BYTES;
      if (line.word === "all") this.#bytes = 0;
      else if (this.#bytes + bytes > MAX_BYTES) return err("the class log is full: restart the class");
      if (line.word === undefined || line.word === "all" || isPartKey(line.word)) this.#bytes += bytes;
      this.#leader = writer;
      this.#newest = { id, number: kept.last + 1 };
    }
    // The append can no longer be rejected.
    void kept.append(line);
    return ok(kept.last);
  }
}
