import type { Kernel } from "../../kernel/kernel";
import { Signal, type Task } from "../../kernel/task";
import type { Micros } from "../../kernel/time";
import type { Means } from "../process/busy";
import { Effort, LimitExceededError } from "../process/effort";
import type { Input, ObjectRef } from "../io";

/** With so many characters in it a pipe is full: who writes waits as soon as it can. */
const FULL = 1_000_000;
/** More it does not take, as a page's memory has an end. */
const MAX_CHARS = 16_000_000;
/** What a line takes up beside its text, in characters; and the work that it is to take it. */
const ROW = 16;
/** Chunk size for reads that ignore line boundaries. */
const MAX_CHUNK_CHARS = 32_768;
/** So many characters can be passed on in one step of work. */
const PER_STEP = 32;

/** A line of text and what it is about. */
export interface Row {
  readonly text: string;
  readonly ref: ObjectRef | undefined;
  /** False: the last line, and no newline ends it. */
  readonly whole: boolean;
}

/** Input as the workstation's own text tools read it: lines keep what they are about. */
export interface RowInput extends Input {
  row(): Task<Row | undefined>;
}

/** Text as it was written. What waits to be read is whole lines; only the last of all may lack its newline. */
export interface Piece {
  readonly text: string;
  readonly ref: ObjectRef | undefined;
}

const weightOf = (text: string): number => {
  let weight = text.length;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) weight += ROW;
  return weight;
};

/** Text on its way from one program to the next, or from the keyboard. It is cut into lines as it is read. */
export class Pipe implements RowInput {
  readonly piped: boolean;
  /** What is to be read; undefined: Ctrl+D at the keyboard, an end for whoever reads then, and for nobody else. */
  readonly #pieces: (Piece | undefined)[] = [];
  readonly #changed: Signal;
  /** Signaled when space is freed or the reader closes. */
  readonly #emptied: Signal;
  readonly #effort: Effort;
  #partial = "";
  #partialRef: ObjectRef | undefined;
  #ended = false;
  #head = 0;
  /** How far the first piece has been read. */
  #at = 0;
  /** Work of the last row: it is accounted for before the next one is taken, so that none is lost on the way. */
  #last = 0;
  /** What nobody has read weighs, beside the line that has not ended. */
  #held = 0;
  #broken = false;
  /** A reader waits for more. */
  waiting = false;
  /** Those of who reads it; undefined: to read much only takes time. */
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

  /** @returns whether it was taken: false when nobody reads any more, or there is far too much in it */
  write(text: string, ref?: ObjectRef): boolean {
    if (this.#ended || this.#broken || this.#weight > MAX_CHARS) return false;
    // What grows by a character at a time is not looked through each time.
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

  /** Nothing more comes; of the keyboard: what reads it now is to take this for the end. */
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

  /** @param minChars a partial line of this length is enough */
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

  /** Lets go of the first piece. */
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

  /** A line that fills the pipe is taken as it comes: else its writer would wait for ever. */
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

  /** What comes next, as it was written: some lines, or part of one. */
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

  /** Takes what nobody has read, line by line. Whoever waited is thought to be gone until somebody waits again. */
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

  /** @param keeps whether the real program keeps what it reads */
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

/** An input with this text in it, and no more. */
export function filled(kernel: Kernel, text: string): Pipe {
  const pipe = new Pipe(kernel, true);
  pipe.write(text);
  pipe.end();
  return pipe;
}

/** An input in which nothing is, and nothing comes. */
export const emptyPipe = (kernel: Kernel): Pipe => filled(kernel, "");
