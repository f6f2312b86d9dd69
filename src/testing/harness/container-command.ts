/** Runs one command in a container, without a runtime. */
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import { Future } from "../../machine/kernel/future";
import { SECOND } from "../../machine/kernel/time";
import { idle, createTestNetwork } from "../../machine/kernel/test-network";
import type { ContainerContext } from "../../kubernetes/node/runtime/container-context";
import { containerFiles } from "../../kubernetes/node/runtime/files/container-files";
import { emptyPipe, filled } from "../../machine/userland/shell/pipe";
import { runCommand, type Streams } from "../../kubernetes/node/runtime/programs/shell/session";

interface Place {
  readonly kernel: Kernel;
  readonly process: Process;
  readonly context: ContainerContext;
}

interface Ended {
  readonly out: string;
  readonly err: string;
  readonly code: number | undefined;
  readonly files: ContainerContext["files"];
  readonly term: boolean;
}

export function machine(image = "busybox:1.37"): Place {
  const { kernel, a } = createTestNetwork();
  const process = idle(a);
  const sandbox = {
    podUid: "u",
    namespace: "default",
    name: "web-1",
    attempt: 0,
    hostNetwork: false,
    dns: { servers: ["10.96.0.10"], searches: ["default.svc.cluster.local"], ndots: 5 },
  };
  const container = {
    name: "main",
    image,
    attempt: 0,
    command: ["sh", "-c", "sleep 100"],
    args: [],
    env: [{ name: "GREETING", value: "hello world" }],
    resources: { cpuRequest: 0, cpuLimit: 0, memoryRequest: 0, memoryLimit: 0 },
    mounts: [],
    stdin: false,
    tty: false,
    hash: "",
    gracePeriod: 30,
  };
  const ip = "10.244.1.5";
  const context: ContainerContext = {
    host: a,
    sandbox,
    container,
    ip,
    isMain: false,
    commandLine: "sh -c sleep 100",
    files: containerFiles(a, { config: sandbox, ip }, container),
    user: { uid: 0, gid: 0, groups: [] },
    term: new Future(kernel),
    input: emptyPipe(kernel),
    terminal: undefined,
    write: () => {},
    log: () => {},
  };
  return { kernel, process, context };
}

/** Runs a command with the given stdin, and returns its output and exit code. */
export function run(
  words: readonly string[],
  { input = "", image = "busybox:1.37", files = {} } = {},
): Ended {
  const { kernel, process, context } = machine(image);
  for (const [name, text] of Object.entries(files)) context.files.write(name, String(text));
  const written = { out: "", err: "" };
  const streams: Streams = {
    input: filled(kernel, input),
    out: (text) => void (written.out += text),
    err: (text) => void (written.err += text),
  };
  const thread = process.spawn("sh", runCommand(process, context, words, streams));
  kernel.runUntil(60 * SECOND);
  return { ...written, code: thread.done.value, files: context.files, term: context.term.settled };
}
