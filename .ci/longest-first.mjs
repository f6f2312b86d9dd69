// @ts-check
/**
 * A vitest sequencer that starts slow files first. Without cached timings vitest sorts by size, but a few small
 * files run for a minute. Started last, they would leave all other cores idle.
 */
import path from "node:path";

/** Slowest first. */
export const SLOW_TESTS = [
  "src/testing/harness/swarm/swarm.test.ts",
  "src/testing/audit/soak-even.test.ts",
  "src/testing/audit/soak-odd.test.ts",
  "src/app/ui/testing/lectures.test.ts",
  ...["add-ons", "tutorials", "machines", "exams"].map(
    (name) => `src/testing/exercises/${name}/exercises.test.ts`,
  ),
  ...["fixed-even", "fixed-odd", "lecture"].map((name) => `src/testing/audit/${name}.test.ts`),
  "src/cli/cluster.test.ts",
  "src/engine/lazy/arrival.test.ts",
  "src/app/ui/testing/play.test.ts",
  "src/testing/harness/swarm/swarm-even.test.ts",
];

/** @typedef {import("vitest/node").TestSpecification} File */

export class LongestFirst {
  /** @type {import("vitest/node").Vitest} */
  #vitest;

  /** @param {import("vitest/node").Vitest} vitest */
  constructor(vitest) {
    this.#vitest = vitest;
  }

  /** Imported lazily, because builds also load the config. */
  async #defaultSequencer() {
    const { BaseSequencer } = await import("vitest/node");
    return new BaseSequencer(this.#vitest);
  }

  /** @param {File[]} files */
  async shard(files) {
    return (await this.#defaultSequencer()).shard(files);
  }

  /** @param {File[]} files @returns {Promise<File[]>} grouped by project, whose files share loaded modules */
  async sort(files) {
    const sorted = await (await this.#defaultSequencer()).sort(files);
    const { root } = this.#vitest.config;
    /** @param {File} file */
    const place = ({ moduleId }) => {
      const at = SLOW_TESTS.indexOf(path.relative(root, moduleId).replaceAll(path.sep, "/"));
      return at < 0 ? SLOW_TESTS.length : at;
    };
    return [...new Set(sorted.map(({ project }) => project))].flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((a, b) => place(a) - place(b)),
    );
  }
}
