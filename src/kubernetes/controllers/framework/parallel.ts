import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import type { Thread } from "../../../machine/kernel/thread";

/** Runs tasks concurrently as threads, and returns their results in task order. */
export function* parallel<T>(process: Process, name: string, tasks: readonly Task<T>[]): Task<T[]> {
  const first = tasks[0];
  if (first === undefined) return [];
  if (tasks.length === 1) return [yield* first];
  const threads: Thread<T>[] = tasks.map((task) => process.spawn(name, task));
  const results: T[] = [];
  for (const thread of threads) results.push(yield* thread.done);
  return results;
}

/** The result of `slowStart`. */
export interface SlowStart<E> {
  readonly successes: number;
  readonly error: E | undefined;
}

/**
 * Calls `act` `count` times in batches of 1, 2, 4, 8 …, stopping after the first batch with an error. This avoids
 * flooding the server with failing requests (`pkg/controller/replicaset/replica_set.go`, slowStartBatch).
 */
export function* slowStart<E>(
  process: Process,
  name: string,
  count: number,
  act: () => Task<E | undefined>,
): Task<SlowStart<E>> {
  let successes = 0;
  let left = count;
  for (let batch = 1; left > 0; batch *= 2) {
    const size = Math.min(batch, left);
    const tasks = Array.from({ length: size }, () => act());
    const errors = (yield* parallel(process, name, tasks)).filter((e) => e !== undefined);
    successes += size - errors.length;
    if (errors.length > 0) return { successes, error: errors[0] };
    left -= size;
  }
  return { successes, error: undefined };
}
