/** The qemu guest in which the real kubelet, kube-proxy and containerd run. */
import { spawn, type ChildProcessByStdio } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import path from "node:path";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { API_ADDRESS_IN_GUEST, LOOPBACK, type ControlPlane } from "../control-plane";
import { buildDisk, BUSYBOX } from "./guest-disk";

const COMMAND_TIMEOUT_MS = 300_000;
/** Without address randomization, qemu reuses its translations of programs. Zeroing pages is slow in emulation. */
const KERNEL_ARGUMENTS =
  "console=ttyS0 root=/dev/nvme0n1 rw rootwait init=/init mitigations=off norandmaps quiet panic=-1 tsc=reliable " +
  "init_on_alloc=0 transparent_hugepage=never audit=0 apparmor=0 nowatchdog highres=off preempt=none kubarium-guest";

/** `restrict=on` blocks all traffic but the one forwarded port. Nothing on the host listens for the guest. */
export function qemuArguments(apiPort: number): string[] {
  const forward = `tcp:${API_ADDRESS_IN_GUEST}:${apiPort}-cmd:./busybox nc ${LOOPBACK} ${apiPort}`;
  const machine = `-accel tcg,tb-size=1024 -cpu qemu64 -smp 1 -m 3072 -nodefaults -display none -no-reboot
    -serial file:console.log -serial stdio -kernel vmlinuz -drive file=disk.img,format=raw,if=none,id=disk,cache=unsafe
    -device nvme,drive=disk,serial=1 -device virtio-net-pci,netdev=net,romfile=`;
  const network = `user,id=net,restrict=on,ipv6=off,guestfwd=${forward}`;
  return [...machine.split(/\s+/), "-append", KERNEL_ARGUMENTS, "-netdev", network];
}

export class Guest {
  readonly #qemu: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;
  readonly #folder: string;
  /** Commands run one after another. The first response reports the end of the boot. */
  #lastResponse: Promise<string>;

  constructor(plane: ControlPlane) {
    const { folder, binaries, port } = plane;
    buildDisk(folder, binaries);
    copyFileSync(BUSYBOX, path.join(folder, "busybox"));
    this.#folder = folder;
    // The guest ends with this process, even if that is killed.
    const command = ["--pdeathsig", "KILL", "qemu-system-x86_64", ...qemuArguments(port)];
    this.#qemu = spawn("setpriv", command, { cwd: folder, stdio: ["pipe", "pipe", "inherit"] });
    this.#qemu.once("exit", () => (plane.failure ??= "The guest has ended."));
    this.#lines = createInterface(this.#qemu.stdout)[Symbol.asyncIterator]();
    this.#lastResponse = this.#readResponse("boot");
  }

  /** Runs one line of shell as root, and returns its output. */
  run(line: string): Promise<string> {
    this.#lastResponse = this.#lastResponse.then(() => {
      this.#qemu.stdin.write(`${line}\n`);
      return this.#readResponse(line);
    });
    return this.#lastResponse;
  }

  stop(): void {
    this.#qemu.kill("SIGKILL");
  }

  async #readResponse(command: string): Promise<string> {
    const timeout = setTimeout(() => this.stop(), COMMAND_TIMEOUT_MS);
    const line = await this.#lines.next();
    clearTimeout(timeout);
    if (line.done === true) {
      const log = readFileSync(path.join(this.#folder, "console.log"), { encoding: "utf8", flag: "a+" });
      throw new Error(`The guest did not finish "${command}". Its console:\n${log.slice(-3000)}`);
    }
    const [code, encoded = ""] = line.value.split(" ");
    const output = Buffer.from(encoded, "base64").toString();
    if (code !== "0") throw new Error(`"${command}" failed in the guest with code ${code}:\n${output}`);
    return output;
  }
}
