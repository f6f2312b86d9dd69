/** Load generators for lessons on requests, limits and autoscaling. */
import { plain } from "../kit/responses";
import { parseGoDuration, quantityProblem, value } from "../kit/api";
import { alpine, behaviorWith, type Entry } from "../kit/entry";
import { flagOf } from "../kit/flags";
import { SECOND, type Task } from "../kit/kernel";
import {
  behave,
  MIB,
  shareOf,
  takeMemory,
  type ProgramResponse,
  type ProgramRequest,
  type Call,
  type Executable,
} from "../kit/runtime";
import { textIn } from "../kit/shared";
import { hello } from "../kit/web-app";

/** Size parsers for Kubernetes quantities (`150Mi`) and stress syntax (`250M`). */
const bytesOf = (text: string): number => (quantityProblem(text) === undefined ? value(text) : 0);
const binary = (text: string): number =>
  bytesOf(/^\d+[KMG]$/i.test(text) ? `${text.toUpperCase().replace("K", "k")}i`.replace("ki", "Ki") : text);

/** `stress --cpu 2 --vm 1 --vm-bytes 150M --vm-hang 1 --timeout 60` */
const stress: Executable = function* (call) {
  const option = (long: string, short: string): string | undefined => {
    const at = call.words.indexOf(`-${short}`);
    return flagOf(call.words, long) ?? (at < 0 ? undefined : call.words[at + 1]);
  };
  const cpu = Number(option("cpu", "c") ?? 0);
  const workers = Number(option("vm", "m") ?? 0);
  const memory = workers * binary(flagOf(call.words, "vm-bytes") ?? "256M");
  const seconds = Number(/^\d{1,9}/.exec(option("timeout", "t") ?? "")?.[0] ?? 0);
  if (cpu + workers === 0) {
    call.out(
      "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ...\n",
    );
    return 0;
  }
  call.out(`stress: info: [1] dispatching hogs: ${cpu} cpu, 0 io, ${workers} vm, 0 hdd\n`);
  // With --vm-hang, memory workers are idle and use no CPU.
  const busy = cpu + (flagOf(call.words, "vm-hang") === undefined ? workers : 0);
  const ends = seconds > 0 ? { ends: { after: seconds * SECOND, code: 0 } } : {};
  const behaviour = behaviorWith({
    cpuMilli: busy * 1000,
    memoryBytes: MIB + memory,
    onTerm: { kind: "exit", code: 143 },
    ...ends,
  });
  const code = yield* behave(behaviour, call);
  if (code === 0) call.out(`stress: info: [1] successful run completed in ${seconds}s\n`);
  return code;
};

/** `-cpus 2 -mem-total 150Mi -mem-alloc-size 10Mi -mem-alloc-sleep 1s` */
const consume: Executable = function* (call) {
  const total = bytesOf(flagOf(call.words, "mem-total") ?? "0");
  const step = bytesOf(flagOf(call.words, "mem-alloc-size") ?? "4Ki");
  const sleep = flagOf(call.words, "mem-alloc-sleep") ?? "1ms";
  const seconds = Math.max(0, parseGoDuration(sleep) ?? 0) / SECOND;
  const cpus = Number(flagOf(call.words, "cpus") ?? 0);
  const sizes = ["mem-total", "mem-alloc-size"].map((name) => flagOf(call.words, name));
  call.err(
    `Allocating "${sizes[0] ?? 0}" memory, in "${sizes[1] ?? "4Ki"}" chunks, ` +
      `with a ${sleep} sleep between allocations\n`,
  );
  for (let i = 0; i < Math.min(cpus, 64); i++) call.err("Spawning a thread to consume CPU\n");
  if (total > 0) call.process.spawn("allocate", allocate(call, total, step, seconds));
  return yield* behave(
    behaviorWith({ cpuMilli: cpus * 1000, memoryBytes: 2 * MIB, onTerm: { kind: "exit", code: 143 } }),
    call,
  );
};

/** Allocates memory incrementally, once per second. */
function* allocate({ process, context }: Call, total: number, step: number, seconds: number): Task {
  const rate = seconds > 0 ? step / seconds : total;
  for (let held = 0; held < total;) {
    yield 1 * SECOND;
    const more = Math.min(rate, total - held);
    held += more;
    takeMemory(process, context, process.memoryBytes + more);
  }
}

/** `curl -d 'millicores=300&durationSec=600' …/ConsumeCPU`, and `megabytes=200` at `/ConsumeMem`. */
function consumeOnRequest({ path, request }: ProgramRequest, { process, context }: Call): ProgramResponse {
  const form = textIn(request, "body") ?? "";
  const asked = (name: string): number =>
    Number(new RegExp(`(?:^|&)${name}=(\\d{1,9})(?!\\d)`).exec(form)?.[1]);
  const isCpu = path === "/ConsumeCPU";
  if (!isCpu && path !== "/ConsumeMem") return plain(`unknown function: ${path}\n`, 404);
  const [amount, seconds] = [asked(isCpu ? "millicores" : "megabytes"), asked("durationSec")];
  if (Number.isNaN(amount + seconds)) return plain("not given function argument\n", 400);
  function* hold(): Task {
    const more = isCpu ? shareOf(context, process.cpuMilli + amount) - process.cpuMilli : amount * MIB;
    const change = (by: number): void => {
      if (isCpu) process.cpuMilli = Math.max(0, process.cpuMilli + by);
      else takeMemory(process, context, process.memoryBytes + by);
    };
    change(more);
    yield seconds * SECOND;
    change(-more);
  }
  process.spawn("consume", hold());
  return plain(`${path.slice(1)}\n${amount} ${isCpu ? "millicores" : "megabytes"}\n${seconds} durationSec\n`);
}

const image = { base: [alpine], size: 4 * MIB, tools: "alpine" } as const;

export const STRESS: readonly Entry[] = [
  hello(
    "gcr.io/kubernetes-e2e-test-images/resource-consumer registry.k8s.io/e2e-test-images/resource-consumer",
    "*",
    {
      port: 8080,
      handleRequest: consumeOnRequest,
    },
  ),
  {
    ...image,
    names: "polinux/stress progrium/stress polinux/stress-ng alexeiled/stress-ng",
    tags: "*",
    cmd: ["stress"],
    programs: { stress, "stress-ng": stress },
  },
  {
    ...image,
    names: "vish/stress",
    tags: "*",
    tools: "none",
    entrypoint: ["/stress"],
    programs: { stress: consume },
  },
];
