/** Builds a twin from the files of a dump. */
import { UserError } from "../../shared/user-error";
import { GUESS_KEYS, type Guess, type Twin } from "../../shared/contracts/twin";
import { formatTime } from "../../shared/time/time";
import { readDump, type Dump, type DumpFile, type Progress } from "./reading/read-dump";
import { formatReadProblem } from "./reading/problem";
import { grantAccess } from "./repair/access";
import { TwinDraft, type Repair } from "./repair/twin-draft";
import { unblockControlPlane } from "./repair/control-plane";
import { behavioursOf } from "./repair/container-behaviour";
import { withFallbackStubs } from "./repair/fallback-stubs";
import { createMissingReferences } from "./repair/missing-references";
import { createMissingNodes } from "./repair/synthetic-nodes";
import { cleanNodes, machinesOf } from "./repair/nodes";
import {
  dropDanglingOwners,
  rebuildDeployments,
  rebuildOwners,
  reportUnknownOwners,
  addJobFinalizers,
  deferCronJobs,
} from "./repair/owners";
import { dropContainerStatuses, dropResourceClaims, replaceLocalProfiles, renewTokens } from "./repair/pods";
import { redactValues } from "./repair/privacy";
import { renameRedactedImages } from "./repair/redacted-images";
import { restoreRevisions } from "./repair/revisions";
import { normalizeDumpObject } from "./repair/normalize";
import { renameReservedNodes } from "./repair/reserved-names";
import { moveTimes, newestTime } from "./repair/times";
import { rebindClaims, rebindVolumes, replaceUnattachableDisks } from "./repair/used-volumes";
import {
  replaceUnsupportedVolumes,
  createMissingClaims,
  convertStorageClasses,
  convertToCloudDisks,
} from "./repair/volumes";

/** Repairs run in order. Container behaviour is derived between the two lists. */
const REPAIRS_BEFORE_STUBS: readonly Repair[] = [
  createMissingNodes,
  renewTokens,
  renameRedactedImages,
  unblockControlPlane,
];
const REPAIRS_AFTER_STUBS: readonly Repair[] = [
  rebuildOwners,
  rebuildDeployments,
  dropDanglingOwners,
  reportUnknownOwners,
  addJobFinalizers,
  replaceUnsupportedVolumes,
  dropResourceClaims,
  replaceLocalProfiles,
  rebindClaims,
  createMissingClaims,
  rebindVolumes,
  convertToCloudDisks,
  replaceUnattachableDisks,
  convertStorageClasses,
  createMissingReferences,
  dropContainerStatuses,
  grantAccess,
  restoreRevisions,
  cleanNodes,
  redactValues,
  deferCronJobs(formatTime(0)),
];

class Guesses {
  readonly #subjects = new Map<Guess["key"], string[]>();

  add(key: Guess["key"], subjects: readonly string[]): void {
    if (subjects.length > 0) this.#subjects.set(key, [...(this.#subjects.get(key) ?? []), ...subjects]);
  }

  get all(): readonly Guess[] {
    return GUESS_KEYS.flatMap((key) => {
      const subjects = this.#subjects.get(key);
      return subjects ? { key, subjects } : [];
    });
  }
}

/** Reads dump files in any supported format into a twin. @throws if they contain no objects. */
export async function readTwin(files: readonly DumpFile[], name: string, progress?: Progress): Promise<Twin> {
  return twinOf(await readDump(files, progress), name);
}

/** Builds a twin from a parsed dump. */
export function twinOf(dump: Dump, name: string): Twin {
  const { problems, leftOut } = dump;
  const { objects, renamed } = renameReservedNodes(dump.objects);
  const guesses = new Guesses();
  const usable = objects.flatMap((dumped) => {
    const object = normalizeDumpObject(dumped);
    if (object === undefined) guesses.add("unreadable", [`${dumped.def.kind} ${dumped.name}`]);
    return object ?? [];
  });
  if (usable.length === 0)
    throw new UserError(problems.map(formatReadProblem).join("\n") || "no Kubernetes objects were found");
  guesses.add("filesSkipped", problems.map(formatReadProblem));
  guesses.add("kindsLeftOut", [...leftOut.keys()]);
  guesses.add("nodesRenamed", renamed);
  const cluster = new TwinDraft(usable);
  const applyRepair = (repair: Repair): void => {
    const repaired = repair(cluster);
    for (const key of GUESS_KEYS) guesses.add(key, repaired.guesses?.[key] ?? []);
    cluster.apply(repaired);
  };
  const newest = newestTime(cluster);
  if (newest !== undefined) applyRepair(moveTimes(newest));
  for (const repair of REPAIRS_BEFORE_STUBS) applyRepair(repair);
  const stubs = withFallbackStubs(cluster, behavioursOf(cluster));
  for (const repair of REPAIRS_AFTER_STUBS) applyRepair(repair);
  return {
    name,
    ...(newest === undefined ? {} : { takenAt: formatTime(newest) }),
    machines: machinesOf(cluster),
    objects: cluster.all.map((object) => ({ ...object })),
    deeds: stubs,
    guesses: guesses.all,
  };
}
