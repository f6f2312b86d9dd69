/** A stub program that behaves as the dump describes its container. */
import type { StubBehavior } from "../../../shared/twin";
import { MS, SECOND } from "../../kernel/time";
import type { ContainerContext, ImageProgram } from "../../node/runtime/container-context";
import { MIB, ORDINARY } from "../../node/runtime/image-catalog";
import type { Behaviour } from "../../node/runtime/programs/behaviour";
import type { Call } from "../../node/runtime/programs/call";
import { behave } from "../../node/runtime/programs/interpreter";
import { PLAIN } from "../../node/runtime/programs/log-lines";
import { expectedPorts, isExpectedToEnd } from "../../node/runtime/stand-in";

export const STARTUP = 500 * MS;
const MEMORY = 24 * MIB;
/** Run time of a container that was running in the dump and is expected to exit. */
const RUN = 2 * SECOND;

/** @param keepsRunning keep running as in the dump, even if the container is expected to exit */
export function acting(deed: StubBehavior, stays: boolean): ImageProgram {
  return (context) =>
    function* main(process) {
      process.isGo = false;
      const code = yield* behave(partOf(deed, stays, context), callOf(process, context));
      process.exit(code, code === 0 ? "Completed" : "Error");
    };
}

function partOf(deed: StubBehavior, stays: boolean, { container, host, ip }: ContainerContext): Behaviour {
  const { memoryLimit } = container.resources;
  const wanted = Math.max(deed.memoryBytes ?? 0, MEMORY);
  const part: Behaviour = {
    ...ORDINARY,
    standsIn: true,
    voice: PLAIN,
    cpuMilli: deed.cpuMilli ?? 1,
    memoryBytes: memoryLimit === 0 ? wanted : Math.min(wanted, Math.floor(memoryLimit / 2)),
  };
  if (deed.does === "ends") return { ...part, ends: { after: 0, code: deed.exitCode ?? 0 } };
  if (isExpectedToEnd(container) && !stays) return { ...part, ends: { after: RUN, code: 0 } };
  // Skip ports in use. That also happens in real clusters, and programs cope with it.
  const ports = (expectedPorts(container) ?? []).filter((port) => !host.isTaken(ip, port));
  const serving = { ports, latency: [1 * MS, 4 * MS], cpuPerRequest: 1 * MS } as const;
  return { ...part, startup: STARTUP, ...(ports.length > 0 && { serving }) };
}

const callOf = (process: Call["process"], context: ContainerContext): Call => ({
  process,
  context,
  words: [context.container.name],
  variables: new Map(),
  cwd: "/",
  get files() {
    return context.files;
  },
  input: context.input,
  isTerminal: false,
  out: context.write,
  err: context.write,
  *run() {
    return 0;
  },
});
