import type { Host } from "../../machine/kernel/host";
import { addHost } from "../../machine/kernel/test-network";
import { Kernel, type OnFault } from "../../machine/kernel/kernel";
import { SECOND } from "../../machine/kernel/time";
import type { ObjectRef } from "../../machine/userland/io";
import { Terminals, type ShellInput } from "./terminal";

/** A test fixture that runs command lines on a standalone machine and captures their output. */
export class TestTerminal {
  readonly kernel: Kernel;
  readonly host: Host;
  readonly terminals: Terminals;
  /** Output of the last line. */
  out = "";
  err = "";
  code: number | undefined;
  cwd = "/root";
  /** Input that the last command line did not consume. */
  unread: readonly string[] = [];
  refs: (readonly [string, ObjectRef])[] = [];
  edits: { readonly name: string; readonly text: string }[] = [];
  #lines = 0;

  constructor(onFault?: OnFault) {
    this.kernel = new Kernel({ seed: 1, onFault });
    this.host = addHost(this.kernel, "workstation", "10.0.0.1");
    this.terminals = new Terminals({
      host: this.host,
      variables: {},
      has: () => true,
    });
    this.kernel.runUntil(SECOND);
    this.session.shell.state.cwd = "/root";
    this.host.disk.write("/root/", "");
  }

  get session() {
    return this.terminals.session("1");
  }

  /** Starts a command line without waiting for it to finish. */
  type(line: string): void {
    this.out = "";
    this.err = "";
    this.code = undefined;
    this.refs = [];
    this.edits = [];
    const id = `line-${++this.#lines}`;
    this.terminals.listen(id, {
      output: (stream, text, ref) => {
        if (stream === "out") this.out += text;
        else this.err += text;
        if (ref !== undefined) this.refs.push([text, ref]);
      },
      edit: (name, text) => void this.edits.push({ name, text }),
      exit: (code, cwd, unread) => {
        this.code = code;
        this.cwd = cwd;
        this.unread = unread;
      },
    });
    this.kernel.external(() => this.terminals.run("1", id, line, 80, false));
  }

  /** Starts a command line, advances the clock by `seconds`, and returns the output. */
  run(line: string, seconds = 1): string {
    this.type(line);
    this.wait(seconds);
    return this.out;
  }

  input(input: ShellInput): void {
    this.kernel.external(() => this.session.input(input));
  }

  wait(seconds: number): void {
    this.kernel.runUntil(this.kernel.now + seconds * SECOND);
  }

  write(path: string, text: string): void {
    this.host.disk.write(path, text);
  }

  read(path: string): unknown {
    return this.host.disk.read(path);
  }
}
