/** Tests what the runner finds for a debrief, on a pair in which one fault masks the other. */
import "../../engine/lazy/whole";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { checkRepair } from "../../app/incidents/check-repair";
import { incidentOf } from "../../app/incidents/numbers";
import { studentRunOf, type CauseMove } from "../../app/incidents/results";
import { setUpIncident } from "../../app/incidents/set-up";
import { readCatalog } from "../../app/lessons/format/read-catalog";
import { SECOND } from "../../app/lessons/judge/run-moves";
import { assertDefined } from "../../shared/assert";

const read = readCatalog(readFileSync(new URL("masked-pair.md", import.meta.url), "utf8"));
if (!read.ok) throw new Error(JSON.stringify(read.problems));
const number = Array.from({ length: 100 }, (_, index) => 10_000 + index).find(
  (one) => incidentOf(read.catalog, one).level === "expert",
);
const incident = incidentOf(read.catalog, assertDefined(number, "the pair has no number"));

it("reads a masked link after the other repair, and has none for a mark that never shows", async () => {
  const { links } = await checkRepair({ incident, attempt: { kind: "chain", part: 1 } });
  expect(links?.map((link) => link?.isAfterRepair)).toEqual([false, true, undefined]);
  expect(links?.[1]?.output).toMatch(/Endpoints: +[\d.]+:7379/);
});

it("resolves the names of a chain, and lists what the solution edits", async () => {
  const { links, edits } = await checkRepair({
    incident,
    attempt: { kind: "chain", part: 0, thenRepairs: true },
  });
  expect(links?.[1]).toEqual({
    output: expect.stringMatching(/"cache-\S+" not found/),
    isAfterRepair: false,
  });
  expect(edits).toEqual([
    { id: "Deployment/default/cache", effect: "changed" },
    { id: "Service/default/cache", effect: "changed" },
  ]);
});

it("finds the move of each cause, among those that prepare and expose it", async () => {
  const file = readFileSync(new URL("masked-pair.md", import.meta.url), "utf8");
  const padded = readCatalog(
    file.replace(/```setup\n(?=\$ kubectl patch|let pod)/g, "$&$ kubectl get pods\nwait 3 s\n"),
  );
  if (!padded.ok) throw new Error(JSON.stringify(padded.problems));
  const setup = await setUpIncident(incidentOf(padded.catalog, assertDefined(number, "a number")), {});
  if (!setup.ok) throw new Error(setup.error.kind);
  const { session, start } = setup.value;
  const linesIn = ({ from, to }: CauseMove): readonly string[] =>
    session.cluster.history.entries.flatMap(({ at, command }) =>
      command.type === "shell" && at >= from && at < to ? command.line : [],
    );
  expect(start.causeMoves.map(linesIn)).toEqual([
    [expect.stringMatching(/^kubectl scale/)],
    [expect.stringMatching(/^kubectl patch service/)],
  ]);
});

it("finds the first command that showed each link, and the student's own edits", async () => {
  const setup = await setUpIncident(incident, {});
  if (!setup.ok) throw new Error(setup.error.kind);
  const { session, start } = setup.value;
  const [scaled, described, , again] = [
    "kubectl get deployments",
    "kubectl describe service cache",
    "kubectl scale deployment cache --replicas=1",
    "kubectl describe service cache",
    "kubectl rollout restart deployment other",
    "kubectl label service cache a=b; kubectl label service cache a-",
    "kubectl create configmap notes; kubectl delete pod client --wait=false",
  ].map((line, index) => {
    const { time } = session.now;
    session.cluster.apply({ type: "shell", id: `s${index}`, session: "main", line, width: 120 });
    session.advance(15 * SECOND);
    return time;
  });
  const run = studentRunOf(session.cluster.history, start.done, session.now.time);
  const { seen, edits } = await checkRepair({ incident, attempt: { kind: "run", run }, skipsTest: true });
  expect(seen).toEqual([
    { clue: scaled, links: [scaled, undefined, undefined] },
    { clue: described, links: [described, again, undefined] },
  ]);
  expect(edits?.map(({ id, effect }) => `${id} ${effect}`)).toEqual([
    "Deployment/default/cache changed",
    "Deployment/default/other restarted",
    "ConfigMap/default/notes created",
    "Pod/default/client deleted",
  ]);
});
