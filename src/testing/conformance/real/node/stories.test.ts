import { readdirSync, readFileSync, statSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { podDetailOf } from "../../../../scene/pod/pod-detail";
import type { PodDetail } from "../../../../scene/pod/types";
import { parseTime } from "../../../../shared/time/time";
import type { Event, Pod } from "../../../../kubernetes/api/types";
import { SECOND } from "../../../../machine/kernel/time";
import type { SimulatedTarget } from "../simulated-target";
import type { StoryRun } from "../stories/story-runner";
import { POD_STORIES } from "./pod-stories";
import { checkDifferences } from "../check-differences";
import { DIFFERENCES } from "../differences";
import { NODE_RECORDS_DIR, readNodeRecord } from "./record";
import { simulatedDifferences } from "./simulate";
import { NODE_STORY_NAMES } from "./stories";
import { soakUnless } from "../../../harness/soak";

const foundWithFirstSeed: string[] = [];
const timelines = new Map<string, { detail: PodDetail; versions: Pod[]; events: Event[] }>();

function keepTimeline(namespace: string, { changes }: StoryRun, { cluster }: SimulatedTarget): void {
  const watched = (resource: string): unknown[] =>
    changes.filter(({ plural }) => plural === resource).map(({ object }) => object);
  // Each watch delivers objects of its own kind.
  const [pods, events] = [watched("pods") as Pod[], watched("events") as Event[]];
  const name = pods[0]?.metadata.name ?? "";
  const detail = podDetailOf(cluster, { namespace, name });
  if (detail === undefined) return;
  timelines.set(namespace, {
    detail,
    versions: pods.filter(({ metadata }) => metadata.name === name),
    events: events.filter(({ involvedObject }) => involvedObject.name === name),
  });
}

beforeAll(async () => {
  foundWithFirstSeed.push(...(await simulatedDifferences(NODE_STORY_NAMES, 1, keepTimeline)));
}, 300_000);

function withoutVersionChanges(found: readonly string[]): string[] {
  const versionChanges = DIFFERENCES.filter(({ reason }) => !("help" in reason));
  return checkDifferences("node", found, versionChanges).unlisted;
}

it("has exactly one record per story, under 1 MB in total", () => {
  const files = readdirSync(NODE_RECORDS_DIR);
  expect(files.toSorted()).toEqual(NODE_STORY_NAMES.map((name) => `${name}.txt`).sort());
  const bytes = files.reduce((sum, file) => sum + statSync(`${NODE_RECORDS_DIR}/${file}`).size, 0);
  expect(bytes).toBeLessThan(1_000_000);
});

it("has no record in which a wait timed out", () => {
  const waits = NODE_STORY_NAMES.flatMap((name) => [...readNodeRecord(name)]).filter(([subject]) =>
    subject.startsWith("until "),
  );
  expect(new Set(waits.flatMap(([, results]) => results))).toEqual(new Set(["true"]));
});

/** Differences in a pod's STATUS, phase, readiness or restart count. */
const statusDifferences = (found: readonly string[]): string[] =>
  withoutVersionChanges(found).filter((line) =>
    /: (?:READY|phase|condition|container|last status)/.test(line),
  );

for (const furtherSeeds of [[], [2, 3]]) {
  const isSample = furtherSeeds.length === 0;
  describe(`with the seeds ${[1, ...furtherSeeds].join()}`, soakUnless(isSample), () => {
    const found: string[] = [];
    beforeAll(async () => {
      found.push(...foundWithFirstSeed);
      for (const seed of furtherSeeds) found.push(...(await simulatedDifferences(NODE_STORY_NAMES, seed)));
    }, 300_000);

    it("differs from the real node as listed in the known differences", () => {
      // One seed does not show every known difference.
      expect(checkDifferences("node", [...new Set(found)])).toMatchObject({
        unlisted: [],
        ...(!isSample && { noLongerDiffer: [] }),
      });
    });

    it("differs in a pod's STATUS, phase, readiness or restart count only between versions", () => {
      expect(statusDifferences(found)).toEqual([]);
    });

    it.each([
      "docs/performance-and-limits.md",
      "src/app/i18n/en/simulated.ts",
      "src/app/i18n/de/simulated.ts",
    ])("%s states how many stories agree", (file) => {
      const differing = new Set(withoutVersionChanges(found).map((line) => line.split(" | ")[0]));
      const { length } = NODE_STORY_NAMES;
      expect(readFileSync(file, "utf8")).toMatch(
        new RegExp(`${length - differing.size} (?:of|von) ${length} `),
      );
    });
  });
}

it.each(Object.keys(POD_STORIES))("%s: the timeline agrees with the pod's status and Events", (story) => {
  const { detail, versions, events } = timelines.get(story)!;
  const statuses = versions.flatMap(({ status }) => [
    ...(status.initContainerStatuses ?? []),
    ...(status.containerStatuses ?? []),
  ]);
  const toSecond = (time: number): number => time - (time % SECOND);
  for (const { name, spans, exits, probes, restarts } of detail.containers) {
    const own = statuses.filter((status) => status.name === name);
    const starts = spans.filter(({ kind }) => kind === "running").map(({ from }) => toSecond(from));
    const states = own.flatMap(({ state = {}, lastState = {} }) => [state, lastState]);
    expect(starts).toEqual(
      expect.arrayContaining(states.flatMap(({ running }) => running?.startedAt ?? []).map(parseTime)),
    );
    const reportedExits = states.flatMap(({ terminated: exit }) =>
      exit?.finishedAt ? [[parseTime(exit.finishedAt), exit.exitCode, exit.reason]] : [],
    );
    expect(exits.map(({ at, code, reason }) => [toSecond(at), code, reason])).toEqual(
      expect.arrayContaining(reportedExits),
    );
    // The kubelet also counts a restart when it loses track of a container.
    const tracked = own.filter(({ lastState }) => lastState?.terminated?.reason !== "ContainerStatusUnknown");
    expect(restarts).toBe(tracked.at(-1)?.restartCount ?? 0);

    const ownEvents = events.filter(({ involvedObject }) => involvedObject.fieldPath?.endsWith(`{${name}}`));
    const count = (reason: string): number => ownEvents.filter((event) => event.reason === reason).length;
    // The spam filter drops some of a pod's Events after a burst of 25.
    const expected = (reason: string): unknown =>
      events.length <= 25 ? count(reason) : expect.toSatisfy((actual: number) => actual >= count(reason));
    expect({
      starts: starts.length,
      stops: spans.filter(({ kind }) => kind === "stopping").length,
      failedProbes: probes.flatMap(({ results }) => results).filter(({ ok }) => !ok).length,
      backsOff: spans.some(({ kind }) => kind === "back-off"),
    }).toEqual({
      starts: expected("Started"),
      stops: expected("Killing"),
      failedProbes: expected("Unhealthy"),
      backsOff: count("BackOff") > 0,
    });
  }
});

it.each(
  Object.entries({
    "never-0": "completed",
    "init-fails": "crash",
    "oom-kill": "oom",
    "no-command": "start-error",
    liveness: "liveness",
    startup: "startup",
    "post-start": "post-start",
    plain: "deletion",
    "empty-dir-eviction": "eviction",
    resize: "spec-changed",
    "active-deadline": "kubelet",
    "sidecar-of-job": "kubelet",
  }),
)("%s: the cause of the timeline's first exit is %s", (story, cause) => {
  expect(timelines.get(story)?.detail.containers[0]?.exits[0]?.cause).toBe(cause);
});

it("shows that a static pod has stopped when its mirror pod is gone", () => {
  expect(timelines.get("static-pod")?.detail).toMatchObject({
    goneAt: expect.any(Number),
    containers: [{ actual: { kind: "exited" } }],
  });
});
