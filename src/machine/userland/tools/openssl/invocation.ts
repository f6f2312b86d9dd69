/** Shared by openssl commands: options, file I/O, time and randomness. */
import { resolvePath } from "../../../../shared/text/path";
import { EPOCH_SECONDS } from "../../../../shared/pki/authorities";
import { newKey, type KeyKind, type PrivateKey } from "../../../../shared/pki/keys";
import { readKey } from "../../../../shared/pki/read-key";
import type { Task } from "../../../kernel/task";
import { SECOND } from "../../../kernel/time";
import type { ShellIo } from "../../shell/shell-io";

/** A fatal command error, whose message is written to stderr. */
export class Refusal extends Error {}

export class OpensslInvocation {
  readonly io: ShellIo;
  readonly command: string;
  readonly rest: string[] = [];
  readonly #optionValues = new Map<string, string[]>();

  /** `values` lists the options that take a value, and `flags` the boolean options. */
  constructor(io: ShellIo, flags: string, values: string) {
    this.io = io;
    const [command = "", ...args] = io.args;
    this.command = command;
    const [known, taking] = [flags.split(" "), values.split(" ")];
    for (let i = 0; i < args.length; i++) {
      const arg = args[i] as string;
      const name = arg.replace(/^--?/, "");
      if (!arg.startsWith("-") || arg === "-") this.rest.push(arg);
      else if (taking.includes(name)) {
        const value = args[++i];
        if (value === undefined)
          throw new Refusal(`${command}: Option -${name} needs a value\n${this.#usage}`);
        this.#optionValues.set(name, [...(this.#optionValues.get(name) ?? []), value]);
      } else if (known.includes(name)) this.#optionValues.set(name, [""]);
      else throw new Refusal(`${command}: Unknown option or cipher: ${name}\n${this.#usage}`);
    }
  }

  get #usage(): string {
    return `${this.command}: Use -help for summary.`;
  }

  has(name: string): boolean {
    return this.#optionValues.has(name);
  }

  value(name: string): string | undefined {
    return this.#optionValues.get(name)?.at(-1);
  }

  all(name: string): readonly string[] {
    return this.#optionValues.get(name) ?? [];
  }

  /** The current time in Unix seconds. */
  get now(): number {
    return EPOCH_SECONDS + Math.floor(this.io.process.wallTime / SECOND);
  }

  /** Returns a random integer in `[0, below)`. */
  chance(below: number): number {
    return this.io.process.kernel.rng("openssl").below(below);
  }

  newKey(kind: KeyKind): PrivateKey {
    return newKey(kind, Array.from({ length: 4 }, () => this.chance(1 << 30)).join("-"));
  }

  /** @throws Refusal when there is no such file */
  read(name: string, what: string): string {
    const text = this.io.files.read(resolvePath(this.io.cwd, name));
    if (text !== undefined) return text;
    throw new Refusal(
      `Could not open file or uri for loading ${what} from ${name}\n` +
        "error:80000002:system library:file_open:No such file or directory",
    );
  }

  /** Reads the `-in` file, or standard input. */
  *input(what: string): Task<string> {
    const name = this.value("in");
    return name === undefined ? yield* this.io.input.rest() : this.read(name, what);
  }

  /** @throws Refusal if the text is not a private key */
  key(text: string, from: string): PrivateKey {
    const key = readKey(text);
    if (key === undefined) throw new Refusal(`Could not read private key from ${from}`);
    return key;
  }

  write(text: string, option = "out"): void {
    const name = this.value(option);
    if (name === undefined) this.io.out(text);
    else this.io.files.write(resolvePath(this.io.cwd, name), text);
  }
}
