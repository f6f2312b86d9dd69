import { formatMicroTime } from "../../../../shared/time/time";
import type { Micros } from "../../../../machine/kernel/time";
import type { LogFile, LogLine } from "../../runtime/cri/log-file";

export interface LogOptions {
  /** The number of trailing lines; undefined for all. */
  readonly tailLines: number | undefined;
  /** The byte limit. The last line may be truncated. */
  readonly limitBytes: number;
  /** Lines older than this are left out. */
  readonly since: Micros;
  /** Prefixes each line with its timestamp. */
  readonly timestamps: boolean;
}

/** Reads a log incrementally. */
export class LogText {
  readonly #file: LogFile;
  readonly #options: LogOptions;
  #position: number;
  #left: number;

  constructor(file: LogFile, options: LogOptions) {
    this.#file = file;
    this.#options = options;
    const { tailLines, limitBytes } = options;
    this.#position = tailLines === undefined ? 0 : Math.max(0, file.end - tailLines);
    this.#left = limitBytes;
  }

  /** True once the byte limit is reached. */
  get full(): boolean {
    return this.#left <= 0;
  }

  get atEnd(): boolean {
    return this.#position >= this.#file.end;
  }

  /** The text of the lines that have not been read yet; "" for none. */
  next(): string {
    const lines = this.#file.from(this.#position);
    this.#position = this.#file.end;
    let text = "";
    for (const line of lines) {
      if (this.#file.dateOf(line.at) < this.#options.since) continue;
      const whole = this.#format(line);
      const piece = cut(whole, this.#left);
      this.#left = piece === whole ? this.#left - byteLength(piece) : 0;
      text += piece;
      if (this.#left <= 0) break;
    }
    return text;
  }

  #format({ at, text }: LogLine): string {
    const words = typeof text === "string" ? text : text();
    // Pad the simulation's microseconds to the runtime's nanosecond format.
    const time = this.#options.timestamps
      ? `${formatMicroTime(this.#file.dateOf(at)).slice(0, -1)}000Z `
      : "";
    return `${time}${words}\n`;
  }
}

/** Reads a log's current content. */
export function readLog(file: LogFile, options: LogOptions): string {
  return new LogText(file, options).next();
}

/** The UTF-8 length in bytes. */
function byteLength(text: string): number {
  let bytes = 0;
  for (const char of text) bytes += bytesOf(char);
  return bytes;
}

function bytesOf(char: string): number {
  const code = char.codePointAt(0) as number;
  if (code < 0x80) return 1;
  if (code < 0x800) return 2;
  return code < 0x10000 ? 3 : 4;
}

/** Truncates text to a byte limit, at a character boundary. */
function cut(text: string, bytes: number): string {
  if (text.length * 4 <= bytes) return text;
  let left = bytes;
  let end = 0;
  for (const char of text) {
    left -= bytesOf(char);
    if (left < 0) break;
    end += char.length;
  }
  return text.slice(0, end);
}
