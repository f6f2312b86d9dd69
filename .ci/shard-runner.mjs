// @ts-check
/** A vitest runner that skips the soak cases of the other shards. A tagged `describe` stays together. */
import { TestRunner } from "vitest";
import { relativePath } from "./files.mjs";
import { namedShard, shardOf } from "./shards.mjs";

/** @typedef {import("vitest").RunnerTask} Task */

/** @param {Task | undefined} task @returns {Task | undefined} the outermost one with the tag, which is inherited */
const taggedPart = (task) => (task?.tags?.includes("soak") ? (taggedPart(task.suite) ?? task) : undefined);

export default class ShardRunner extends TestRunner {
  /** @type {WeakMap<Task, Task[]>} the tagged parts of each file, in order */
  #parts = new WeakMap();

  /**
   * Vitest calls this as a case is declared, so it also skips the hooks of a suite that has no case left.
   * @override @param {import("vitest").TestContext} context
   */
  extendTaskContext(context) {
    const { task } = context;
    const part = taggedPart(task);
    if (part) {
      const parts = this.#parts.getOrInsert(task.file, []);
      if (!parts.includes(part)) parts.push(part);
      if (shardOf(relativePath(".", task.file.filepath), parts.indexOf(part)) !== namedShard())
        Object.assign(task, { mode: "skip", meta: { ...task.meta, isInOtherShard: true } });
    }
    return super.extendTaskContext(context);
  }
}
