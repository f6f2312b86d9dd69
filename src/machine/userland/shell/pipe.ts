import type { Kernel } from "../../kernel/kernel";
import { Signal, type Task } from "../../kernel/task";
import type { Micros } from "../../kernel/time";
import type { Means } from "../process/busy";
import { Effort, LimitExceededError } from "../process/effort";
import type { Input, ObjectRef } from "../io";

/** The high-water mark in characters, above which writers block at their next yield. */
const FULL = 1_000_000;
/** The hard buffer limit, which bounds browser memory use. */
const MAX_CHARS = 16_000_000;
/** The per-line overhead, both in buffered characters and in work steps. */
const ROW = 16;
/** Chunk size for reads that ignore line boundaries. */
const MAX_CHUNK_CHARS = 32_768;
/** The number of characters transferred per work step. */
const PER_STEP = 32;

/** A line of text and the object that it refers to. */
export interface Row {
  readonly text: string;
  readonly ref: ObjectRef | undefined;
  /** False for a final line without a trailing newline. */
  readonly whole: boolean;
}

/** Line-based input that preserves object references, used by the text tools. */
export interface RowInput extends Input {
  row(): Task<Row | undefined>;
}

/** A buffered chunk of complete lines. Only the final chunk may lack a trailing newline. */
export interface Piece {
  readonly text: string;
  readonly ref: ObjectRef | undefined;
}

const weightOf = (text: string): number => {
  let weight = text.length;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) weight += ROW;
  return weight;
};

/** Buffers text from another program or the keyboard, and splits it into lines on read. */
export class Pipe implements RowInput {
  readonly piped: boolean;
  /** The unread chunks. An undefined entry is Ctrl+D, which signals EOF to one reader only. */
  readonly #pieces: (Piece | undefined)[] = [];
  readonly #changed: Signal;
  /** Signaled when space is freed or the reader closes. */
  readonly #emptied: Signal;
  readonly #effort: Effort;
  #partial = "";
  #partialRef: ObjectRef | undefined;
  #ended = false;
  #head = 0;
  /** The read offset in the first chunk. */
  #at = 0;
  /** The cost of the previous row. It is charged before the next read, so that an interruption loses no data. */
  #last = 0;
  /** The size of the unread data, excluding the partial line. */
  #held = 0;
  #broken = false;
  /** Whether a reader is blocked waiting for input. */
  waiting = false;
  /** The reader's resource accounting. If undefined, large reads only take time. */
  means: Means | undefined;

  readonly #wanted: (() => void) | undefined;

  /** Calls `wanted` whenever a reader starts waiting. */
  constructor(kernel: Kernel, piped: boolean, wanted?: () => void) {
    this.#changed = new Signal(kernel);
    this.#emptied = new Signal(kernel);
    this.#effort = new Effort(kernel);
    this.piped = piped;
    this.#wanted = wanted;
  }

  get #weight(): number {
    return this.#held + this.#partial.length;
  }

  *waitForSpace(): Task {
    while (this.#weight > FULL && !this.#broken && !this.#ended) yield* this.#emptied.wait();
  }

  /** Closes the read end. The next write sees a broken pipe. */
  breakOff(): void {
    this.#broken = true;
    this.#emptied.notify();
  }

  /** @returns false if the pipe is closed or exceeds its hard limit */
  write(text: string, ref?: ObjectRef): boolean {
    if (this.#ended || this.#broken || this.#weight > MAX_CHARS) return false;
    // Check only the new text for a newline, to avoid quadratic scanning.
    const whole = this.#partial + text;
    const end = text.includes("\n") ? whole.lastIndexOf("\n") + 1 : 0;
    this.#partial = whole.slice(end);
    if (end > 0) this.#add({ text: whole.slice(0, end), ref: ref ?? this.#partialRef });
    this.#partialRef = this.#partial === "" ? undefined : ref;
    this.#changed.notify();
    return true;
  }

  #add(piece: Piece): void {
    this.#pieces.push(piece);
    this.#held += weightOf(piece.text);
  }

  /** Closes the write end. For the keyboard, this sends EOF to the current reader only. */
  end(): void {
    if (!this.piped) {
      this.#pieces.push(undefined);
      this.#changed.notify();
      return;
    }
    if (this.#ended) return;
    if (this.#partial !== "") this.#add({ text: this.#partial, ref: this.#partialRef });
    this.#partial = "";
    this.#ended = true;
    this.#changed.notify();
  }

  /** Waits for a complete line, EOF, or a partial line of at least `minChars` characters. */
  *#wait(minChars: number): Task {
    const isEmpty = (): boolean =>
      this.#head === this.#pieces.length && !this.#ended && this.#partial.length < minChars;
    while (isEmpty()) {
      const had = this.#partial.length;
      this.waiting = true;
      this.#wanted?.();
      // The callback may supply input synchronously.
      if (isEmpty() && this.#partial.length === had) yield* this.#changed.wait();
      this.waiting = false;
    }
  }

  *#work(time: Micros): Task {
    if (this.means === undefined) yield time;
    else yield* this.means.labour(time);
  }

  /** Releases the first chunk. */
  #drop(): void {
    this.#pieces[this.#head++] = undefined;
    this.#at = 0;
    if (this.#head > 1000 && this.#head * 2 > this.#pieces.length) {
      this.#pieces.splice(0, this.#head);
      this.#head = 0;
    }
  }

  *row(): Task<Row | undefined> {
    const time = this.#effort.note(this.#last);
    this.#last = 0;
    if (time > 0) yield* this.#work(time);
    if (this.#head === this.#pieces.length) yield* this.#wait(FULL);
    if (this.#head === this.#pieces.length && this.#partial !== "") return yield* this.#longRow();
    const piece = this.#pieces[this.#head];
    if (piece === undefined) {
      if (this.#head < this.#pieces.length) this.#drop();
      return undefined;
    }
    const from = this.#at;
    const found = piece.text.indexOf("\n", from);
    const end = found < 0 ? piece.text.length : found;
    this.#at = end + 1;
    if (this.#at >= piece.text.length) this.#drop();
    this.#held -= end - from + (found < 0 ? 0 : 1 + ROW);
    if (this.#weight <= FULL) this.#emptied.notify();
    this.#last = ROW + (end - from) / PER_STEP;
    return { text: piece.text.slice(from, end), ref: piece.ref, whole: found >= 0 };
  }

  /** Reads a line larger than the pipe in chunks, to avoid deadlocking the writer. */
  *#longRow(): Task<Row> {
    let text = "";
    while (this.#head === this.#pieces.length && !this.#ended) {
      text += (yield* this.some())?.text ?? "";
      if (text.length > MAX_CHARS) yield* this.overflow(text.length);
      yield* this.#wait(1);
    }
    const end = yield* this.row();
    return { text: text + (end?.text ?? ""), ref: end?.ref, whole: end?.whole ?? false };
  }

  /**
   * Handles input beyond the simulation's buffer limit, which is far below a real machine's memory. The reader is
   * charged as if it retained everything, until it is OOM-killed or the input ends.
   * @param kept the amount retained so far; undefined if the real program retains nothing
   * @throws LimitExceededError
   */
  *overflow(kept: number | undefined): Task {
    const hold = kept === undefined ? () => {} : this.means?.hold;
    let held = 0;
    try {
      for (
        let more = kept ?? 1;
        hold !== undefined && more > 0;
        more = (yield* this.some())?.text.length ?? 0
      ) {
        held += more;
        hold(more);
      }
    } finally {
      hold?.(-held);
    }
    throw new LimitExceededError("memory exhausted");
  }

  /** Reads the next available chunk, which may be several lines or a partial line. */
  *some(): Task<Piece | undefined> {
    const time = this.#effort.note(this.#last);
    if (time > 0) yield* this.#work(time);
    yield* this.#wait(1);
    const piece = this.#pieces[this.#head];
    const found = piece ?? { text: this.#partial, ref: this.#partialRef };
    const end = this.#at + MAX_CHUNK_CHARS;
    const text = found.text.slice(this.#at, end);
    if (this.#head === this.#pieces.length) this.#partial = this.#partial.slice(text.length);
    else if (end < found.text.length) this.#at = end;
    else this.#drop();
    if (piece !== undefined) this.#held -= weightOf(text);
    if (this.#weight <= FULL) this.#emptied.notify();
    this.#last = ROW + text.length / PER_STEP;
    return text === "" ? undefined : { text, ref: found.ref };
  }

  /** Drains the unread lines and clears `waiting` until the next read. */
  takeUnread(): string[] {
    this.waiting = false;
    const text = this.#pieces
      .splice(this.#head)
      .map((piece) => piece?.text ?? "")
      .join("")
      .slice(this.#at);
    this.#at = 0;
    this.#held = 0;
    return text === "" ? [] : text.replace(/\n$/, "").split("\n");
  }

  *line(): Task<string | undefined> {
    return (yield* this.row())?.text;
  }

  /** @param keeps whether the real program buffers its input in memory */
  *rest(keeps = true): Task<string> {
    let text = "";
    for (;;) {
      const piece = yield* this.some();
      if (piece === undefined) return text;
      text += piece.text;
      if (text.length > MAX_CHARS) yield* this.overflow(keeps ? text.length : undefined);
    }
  }
}

/** Creates a closed pipe that contains `text`. */
export function filled(kernel: Kernel, text: string): Pipe {
  const pipe = new Pipe(kernel, true);
  pipe.write(text);
  pipe.end();
  return pipe;
}

/** Creates a closed, empty pipe. */
export const emptyPipe = (kernel: Kernel): Pipe => filled(kernel, "");
