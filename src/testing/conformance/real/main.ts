/** The entry point of `npm run real`. */
import { parseArgs } from "node:util";
import { runMain } from "../../../cli/main";
import { findBinaries } from "./binaries";
import { compareHelm, recordHelm } from "./helm/record";
import { checkLabs } from "./labs";
import { checkHost } from "./node/guest-disk";
import { writeNodeRecord } from "./node/record";
import { simulatedDifferences } from "./node/simulate";
import { NODE_STORY_NAMES, nodeSuitesOf } from "./node/stories";
import { RealTarget } from "./real-target";
import { recordRequests } from "./requests/record";
import { writeRecord } from "./stories/record";
import { STORY_NAMES, suitesOf } from "./stories/suites";
import { recordRealRuns, readRealRuns } from "./stories/real-runs";
import { recordMembership } from "./membership/record";
import { MEMBERSHIP_STORIES } from "./membership/stories";

const ALL = [...STORY_NAMES, ...Object.keys(MEMBERSHIP_STORIES), "requests"];
const USAGE = `usage: npm run real -- [--programs FOLDER] [--clusters N] [--from-takes] [node [--compare]] [NAME…]
       npm run real -- [--programs FOLDER] labs
       npm run real -- helm [--compare FIRST_SEED]
names: ${ALL.join(" ")}
names after "node": ${NODE_STORY_NAMES.join(" ")}`;
const options = {
  programs: { type: "string" },
  clusters: { type: "string" },
  compare: { type: "boolean", default: false },
  "from-takes": { type: "boolean", default: false },
} as const;

function readArguments(): ReturnType<typeof parseArgs<{ allowPositionals: true; options: typeof options }>> {
  try {
    return parseArgs({ allowPositionals: true, options });
  } catch (cause) {
    throw new Error(USAGE, { cause });
  }
}

type Options = ReturnType<typeof readArguments>["values"];

function chooseNames(given: readonly string[], all: readonly string[]): readonly string[] {
  if (!given.every((name) => all.includes(name))) throw new Error(USAGE);
  return given.length > 0 ? given : all;
}

async function recordControlPlane(names: readonly string[], values: Options): Promise<void> {
  const runs = [1, 2, 3];
  const stories = names.filter((name) => STORY_NAMES.includes(name));
  for (const name of names)
    if (name in MEMBERSHIP_STORIES && !values["from-takes"])
      await recordMembership(findBinaries(values.programs, [], ["etcd", "etcdctl"]), name);
  if (!values["from-takes"] && stories.length > 0)
    await recordRealRuns(
      findBinaries(values.programs),
      suitesOf(stories),
      runs,
      Number(values.clusters ?? 9),
    );
  for (const name of stories) writeRecord(name, readRealRuns(name, runs));
  if (values["from-takes"] || !names.includes("requests")) return;
  const target = await RealTarget.start(findBinaries(values.programs), { workers: 3 });
  await recordRequests(target);
  target.close();
}

async function recordNode(names: readonly string[], values: Options): Promise<void> {
  if (values.compare) return console.log((await simulatedDifferences(names)).join("\n"));
  const runs = [1, 2];
  if (!values["from-takes"]) {
    checkHost();
    const binaries = findBinaries(values.programs, ["kubelet", "kube-proxy"]);
    await recordRealRuns(binaries, nodeSuitesOf(names), runs, Number(values.clusters ?? 1));
  }
  for (const name of names) writeNodeRecord(name, readRealRuns(name, runs));
}

runMain(async () => {
  const { values, positionals } = readArguments();
  if (!/^[1-9]\d?$/.test(values.clusters ?? "1")) throw new Error(USAGE);
  if (positionals[0] === "node")
    await recordNode(chooseNames(positionals.slice(1), NODE_STORY_NAMES), values);
  else if (positionals.join(" ") === "labs") await checkLabs(findBinaries(values.programs));
  else if (positionals.join(" ") === "helm" && !values.compare) await recordHelm();
  else if (/^helm \d{1,9}$/.test(positionals.join(" ")) && values.compare)
    await compareHelm(Number(positionals[1]));
  else if (values.compare) throw new Error(USAGE);
  else await recordControlPlane(chooseNames(positionals, ALL), values);
});
