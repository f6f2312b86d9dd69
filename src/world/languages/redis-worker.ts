/** The worker from the Jobs lesson: processes items from a Redis list until it is empty. */
import { newId } from "../kit/responses";
import { SECOND, type Task } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import { queryRedis } from "../redis/images";

/** Extracts the settings of the lesson's `rediswq` library. Undefined if the script does not use it. */
export function queueOf(script: string): { name: string; host: string; pause: number } | undefined {
  const [, args] = /\bRedisWQ\(([^)]*)\)/.exec(script) ?? [];
  if (args === undefined) return undefined;
  const text = (key: string, usual: string): string =>
    new RegExp(`\\b${key}=["']([^"']+)["']`).exec(args)?.[1] ?? usual;
  const pause = Number(/^\s*time\.sleep\((\d+)\)/m.exec(script)?.[1] ?? 10);
  return { name: text("name", "job2"), host: text("host", "redis"), pause: pause * SECOND };
}

export function* workThrough(
  call: Call,
  { name, host, pause }: { name: string; host: string; pause: number },
): Task<number> {
  const taken = `${name}:processing`;
  const left = function* (): Task<number | undefined> {
    const [waiting, underWay] = [
      yield* queryRedis(call, host, ["LLEN", name]),
      yield* queryRedis(call, host, ["LLEN", taken]),
    ];
    return typeof waiting === "number" && typeof underWay === "number" ? waiting + underWay : undefined;
  };
  call.out(`Worker with sessionID: ${newId(call.process, "work queue")}\n`);
  for (let first = true; ; first = false) {
    const size = yield* left();
    if (size === undefined) {
      call.err(`redis.exceptions.ConnectionError: Error connecting to ${host}:6379.\n`);
      return 1;
    }
    if (first) call.out(`Initial queue state: empty=${size === 0 ? "True" : "False"}\n`);
    if (size === 0) break;
    const item = yield* queryRedis(call, host, ["RPOPLPUSH", name, taken]);
    if (typeof item === "string") {
      call.out(`Working on ${item}\n`);
      yield pause;
      yield* queryRedis(call, host, ["LREM", taken, "0", item]);
    } else {
      yield 2 * SECOND;
      call.out("Waiting for work\n");
    }
  }
  call.out("Queue empty, exiting\n");
  return 0;
}
