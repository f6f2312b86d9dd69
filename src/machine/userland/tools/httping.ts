/** httping: measures a web server's latency every second. */
import type { Task } from "../../kernel/task";
import { MS, SECOND } from "../../kernel/time";
import { fetchUrl, parseUrl } from "../network/http";
import type { ShellIo } from "../shell/shell-io";
import { unsupported } from "./inputs";
import { options } from "./options";

export function* httping(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "G", values: "cgit" });
  const url = parseUrl(opts.value("g") ?? opts.rest[0] ?? "");
  const isOdd = ["c", "i", "t"].some((flag) => !/^\d{0,9}(?:\.\d+)?$/.test(opts.value(flag) ?? ""));
  if (opts.problem !== undefined || url === undefined || isOdd)
    return unsupported(io, opts.problem ?? "Here: httping [-c COUNT] [-i SECONDS] [-t SECONDS] [-G] URL");
  const { process } = io;
  const count = Number(opts.value("c")) || Infinity;
  const seconds = (flag: string, fallback: number): number =>
    Math.round(Math.max(0.1, Number(opts.value(flag)) || fallback) * SECOND);
  const [server, began] = [`${url.host}:${url.port}`, process.now];
  let [sent, good, sum, min, max, isStopped] = [0, 0, 0, Infinity, 0, false];
  io.onInterrupt(() => void (isStopped = true));
  io.out(`PING ${server} (${url.path}):\n`);
  while (sent < count) {
    const from = process.now;
    const request = { url, method: opts.has("G") ? "GET" : "HEAD" };
    const response = yield* fetchUrl(process, request, {
      names: io.place.system.names,
      timeout: seconds("t", 30),
    });
    const took = (process.now - from) / MS;
    if (response.ok) {
      [good, sum, min, max] = [good + 1, sum + took, Math.min(min, took), Math.max(max, took)];
      const head = Object.entries(response.headers).map(([name, value]) => `${name}: ${value}\r\n`);
      const bytes = `HTTP/1.1 200 OK\r\n${head.join("")}\r\n`.length;
      io.out(`connected to ${server} (${bytes} bytes), seq=${sent} time=${took.toFixed(2).padStart(6)} ms\n`);
    } else io.out(`could not connect (${response.failure})\n`);
    sent++;
    yield seconds("i", 1);
    if (isStopped) break;
  }
  const failed = ((100 * (sent - good)) / sent).toFixed(2);
  io.out(`--- ${url.scheme}://${url.host}${url.path} ping statistics ---\n`);
  io.out(
    `${sent} connects, ${good} ok, ${failed}% failed, time ${Math.round((process.now - began) / MS)}ms\n`,
  );
  if (good === 0) return 127;
  io.out(`round-trip min/avg/max = ${[min, sum / good, max].map((one) => one.toFixed(1)).join("/")} ms\n`);
  return 0;
}
