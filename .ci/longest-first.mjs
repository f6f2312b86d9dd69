// @ts-check
/**
 * The order in which vitest runs the files of a project. It begins with large files, as it knows no better the first
 * time. A few are small, and work for a minute: begun last, they would keep one processor busy and all others waiting.
 */
import path from "node:path";

/** The longest first. */
export const LONG = [
  "src/sim/testing/swarm/swarm.test.ts",
  ...["add-ons", "tutorials", "machines", "exams"].map((name) => `src/exercises/${name}/exercises.test.ts`),
  "src/ui/testing/play.test.ts",
  "src/sim/testing/swarm/swarm-even.test.ts",
];

/** @typedef {import("vitest/node").TestSpecification} File */

export class LongestFirst {
  /** @type {import("vitest/node").Vitest} */
  #vitest;

  /** @param {import("vitest/node").Vitest} vitest */
  constructor(vitest) {
    this.#vitest = vitest;
  }

  /** Loaded here, as builds read the configuration, too. */
  async #usual() {
    const { BaseSequencer } = await import("vitest/node");
    return new BaseSequencer(this.#vitest);
  }

  /** @param {File[]} files */
  async shard(files) {
    return (await this.#usual()).shard(files);
  }

  /** @param {File[]} files @returns {Promise<File[]>} those of a project stay together: they share what is loaded */
  async sort(files) {
    const sorted = await (await this.#usual()).sort(files);
    const { root } = this.#vitest.config;
    /** @param {File} file */
    const place = ({ moduleId }) => {
      const at = LONG.indexOf(path.relative(root, moduleId).replaceAll(path.sep, "/"));
      return at < 0 ? LONG.length : at;
    };
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((a, b) => place(a) - place(b)),
    );
  }
}
