import { parseGoDuration } from "../../../shared/time/go-duration";
import type { Task } from "../../kernel/task";
import { MS, SECOND, type Micros } from "../../kernel/time";
import { fetchUrl, parseUrl } from "../network/http";
import type { ShellIo, ShellProgram } from "../shell/shell-io";
import { unsupported } from "./inputs";
import { options } from "./options";

/** Each worker's pause between requests: short enough to create load, long enough to simulate cheaply. */
const PAUSE: Micros = 50 * MS;

/** Parses a duration. A bare number means seconds, as in ab and wrk. */
const duration = (text: string): Micros => parseGoDuration(text) ?? parseGoDuration(`${text}s`) ?? 0;

/** The duration flag of each supported load generator. */
const LENGTH: Readonly<Record<string, string>> = { ab: "t", hey: "z", siege: "t", wrk: "d" };

/** `hey -z 2m -c 20 http://web`, `ab -n 900 -c 9 …`: sends concurrent requests and summarizes the responses. */
function* load(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "kviq", values: "ncztdmHTApRsr", long: {} });
  const [address] = opts.rest;
  const url = address === undefined ? undefined : parseUrl(address);
  if (opts.problem !== undefined || url === undefined)
    return unsupported(io, opts.problem ?? `Usage: ${io.name} [options...] <url>`);
  const workers = Math.max(1, Math.min(Number(opts.value("c") ?? 50) || 50, 200));
  const time = duration((opts.value(LENGTH[io.name] ?? "z") ?? "").toLowerCase());
  const wanted = time > 0 ? Infinity : Number(opts.value("n") ?? 200) || 200;
  const began = io.process.now;
  const took: Micros[] = [];
  const statuses = new Map<string, number>();
  let sent = 0;
  const worker = function* (): Task {
    while (sent < wanted && (time === 0 || io.process.now < began + time)) {
      sent++;
      const from = io.process.now;
      const outcome = yield* fetchUrl(
        io.process,
        { url, method: opts.value("m") ?? "GET" },
        { names: io.place.system.names, timeout: 20 * SECOND },
      );
      const kind = outcome.ok ? `[${outcome.status}]` : outcome.failure;
      statuses.set(kind, (statuses.get(kind) ?? 0) + 1);
      if (outcome.ok) took.push(io.process.now - from);
      yield PAUSE;
    }
  };
  const threads = Array.from({ length: workers }, (_, i) => io.process.spawn(`worker-${i}`, worker()));
  for (const thread of threads) yield* thread.done;
  const total = (io.process.now - began) / SECOND;
  const sorted = took.toSorted((a, b) => a - b);
  const seconds = (at: Micros | undefined): string => ((at ?? 0) / SECOND).toFixed(4);
  const average = sorted.reduce((sum, one) => sum + one, 0) / Math.max(1, sorted.length);
  io.out(
    `\nSummary:\n  Total:\t${total.toFixed(4)} secs\n  Slowest:\t${seconds(sorted.at(-1))} secs\n` +
      `  Fastest:\t${seconds(sorted[0])} secs\n  Average:\t${seconds(average)} secs\n` +
      `  Requests/sec:\t${(took.length / Math.max(total, 0.001)).toFixed(4)}\n\nLatency distribution:\n` +
      [50, 90, 99]
        .map((p) => `  ${p}% in ${seconds(sorted[Math.floor((sorted.length * p) / 100)])} secs\n`)
        .join("") +
      `\nStatus code distribution:\n` +
      [...statuses].map(([kind, count]) => `  ${kind}\t${count} responses\n`).join(""),
  );
  return 0;
}

export const loadTools: ReadonlyMap<string, ShellProgram> = new Map(
  Object.keys(LENGTH).map((name) => [name, load]),
);
