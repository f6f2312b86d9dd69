/** Builds a twin from the files of a dump. */
import { UserError } from "../shared/user-error";
import { GUESS_KEYS, type Guess, type Twin } from "../shared/twin";
import { formatTime } from "../sim/api/notation/time";
import { readDump, type Dump, type DumpFile, type Progress } from "./reading/read-dump";
import { told } from "./reading/problem";
import { grantAccess } from "./repair/access";
import { Cluster, type Repair } from "./repair/cluster";
import { unblockControlPlane } from "./repair/control-plane";
import { behavioursOf } from "./repair/container-behaviour";
import { withStandIns } from "./repair/stand-ins";
import { makeNamed } from "./repair/named";
import { makeNodes } from "./repair/made-nodes";
import { cleanNodes, machinesOf } from "./repair/nodes";
import {
  forgetOwners,
  rebuildDeployments,
  rebuildOwners,
  tellOfStrangers,
  trackPods,
  waitForNextTime,
} from "./repair/owners";
import { forgetContainers, forgetDevices, forgetProfiles, renewTokens } from "./repair/pods";
import { leaveOutValues } from "./repair/privacy";
import { renameRedactedImages } from "./repair/redacted-images";
import { restoreRevisions } from "./repair/revisions";
import { served } from "./repair/served";
import { freeTakenNames } from "./repair/taken-names";
import { moveTimes, newestTime } from "./repair/times";
import { rebindClaims, rebindVolumes, replaceUnattachableDisks } from "./repair/used-volumes";
import { emptyVolumes, makeClaims, renewClasses, rentDisks } from "./repair/volumes";

/** Repairs run in order. Container behaviour is derived between the two lists. */
const BEFORE: readonly Repair[] = [makeNodes, renewTokens, renameRedactedImages, unblockControlPlane];
const AFTER: readonly Repair[] = [
  rebuildOwners,
  rebuildDeployments,
  forgetOwners,
  tellOfStrangers,
  trackPods,
  emptyVolumes,
  forgetDevices,
  forgetProfiles,
  rebindClaims,
  makeClaims,
  rebindVolumes,
  rentDisks,
  replaceUnattachableDisks,
  renewClasses,
  makeNamed,
  forgetContainers,
  grantAccess,
  restoreRevisions,
  cleanNodes,
  leaveOutValues,
  waitForNextTime(formatTime(0)),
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
  const { objects, renamed } = freeTakenNames(dump.objects);
  const guesses = new Guesses();
  const usable = objects.flatMap((one) => {
    const object = served(one);
    if (object === undefined) guesses.add("unreadable", [`${one.def.kind} ${one.name}`]);
    return object ?? [];
  });
  if (usable.length === 0)
    throw new UserError(problems.map(told).join("\n") || "there are no objects of a cluster in it");
  guesses.add("filesSkipped", problems.map(told));
  guesses.add("kindsLeftOut", [...leftOut.keys()]);
  guesses.add("nodesRenamed", renamed);
  const cluster = new Cluster(usable);
  const mend = (repair: Repair): void => {
    const repaired = repair(cluster);
    for (const key of GUESS_KEYS) guesses.add(key, repaired.guesses?.[key] ?? []);
    cluster.after(repaired);
  };
  const newest = newestTime(cluster);
  if (newest !== undefined) mend(moveTimes(newest));
  for (const repair of BEFORE) mend(repair);
  const deeds = withStandIns(cluster, behavioursOf(cluster));
  for (const repair of AFTER) mend(repair);
  return {
    name,
    ...(newest === undefined ? {} : { takenAt: formatTime(newest) }),
    machines: machinesOf(cluster),
    objects: cluster.all.map((object) => ({ ...object })),
    deeds,
    guesses: guesses.all,
  };
}
