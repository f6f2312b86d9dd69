// @ts-check
/** A Playwright reporter that excludes the soak cases of the other shards. */
import { relativePath } from "./files.mjs";
import { namedShard, shardOf } from "./shards.mjs";

/** @typedef {import("@playwright/test/reporter").Reporter} Reporter */

/** @implements {Reporter} */
export default class ShardReporter {
  /** @type {NonNullable<Reporter["preprocess"]>} */
  preprocess = async ({ suite, testRun }) => {
    const shard = namedShard();
    if (shard === undefined) return;
    const soakCases = suite.allTests().filter(({ tags }) => tags.includes("@soak"));
    for (const [file, cases] of Map.groupBy(soakCases, ({ location }) => relativePath(".", location.file)))
      for (const [index, one] of cases.entries()) if (shardOf(file, index) !== shard) testRun.exclude(one);
  };

  printsToStdio() {
    return false;
  }
}
