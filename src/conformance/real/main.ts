/** `npm run real`. */
import { parseArgs } from "node:util";
import { runMain } from "../../cli/main";
import { findBinaries } from "./binaries";
import { RealTarget } from "./real-target";
import { recordRequests } from "./requests/record";
import { writeRecord } from "./stories/record";
import { STORY_NAMES } from "./stories/suites";
import { recordRealRuns, readRealRuns } from "./stories/real-runs";

const ALL = [...STORY_NAMES, "requests"];
const USAGE = `usage: npm run real -- [--programs FOLDER] [--clusters N] [--from-takes] [NAME…]
names: ${ALL.join(" ")}`;
const options = {
  programs: { type: "string" },
  clusters: { type: "string", default: "9" },
  "from-takes": { type: "boolean", default: false },
} as const;

function readArguments(): ReturnType<typeof parseArgs<{ allowPositionals: true; options: typeof options }>> {
  try {
    return parseArgs({ allowPositionals: true, options });
  } catch (cause) {
    throw new Error(USAGE, { cause });
  }
}

runMain(async () => {
  const { values, positionals } = readArguments();
  const names = positionals.length > 0 ? positionals : ALL;
  if (!names.every((name) => ALL.includes(name)) || !/^[1-9]\d?$/.test(values.clusters))
    throw new Error(USAGE);
  const stories = names.filter((name) => name !== "requests");
  if (!values["from-takes"])
    await recordRealRuns(findBinaries(values.programs), stories, Number(values.clusters));
  for (const name of stories) writeRecord(name, readRealRuns(name));
  if (values["from-takes"] || !names.includes("requests")) return;
  const target = await RealTarget.start(findBinaries(values.programs), { workers: 3 });
  await recordRequests(target);
  target.close();
});
