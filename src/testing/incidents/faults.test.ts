/** Tests each variant of the shop's faults: its symptom, causes and clue, and its test before and after `do`. */
// Sweeps: app/incidents, app/lessons/incidents
import { describe, expect, it } from "vitest";
import { causesOf, scoreCause } from "../../app/incidents/score-cause";
import { playAttempt } from "../../app/incidents/check-repair";
import { showsClue } from "../../app/incidents/clue-watcher";
import type { PreparedIncident } from "../../app/incidents/set-up";
import type { Incident } from "../../app/lessons/format/incident";
import { SECOND } from "../../app/lessons/judge/run-moves";
import { namesComponent } from "../../shared/contracts/incidents";
import { soakUnless } from "../harness/soak";
import {
  catalog,
  forTier,
  partOf,
  prepare,
  shopFaults,
  solutionOf,
  TIERS,
  typed,
  variantOf,
  variantsIn,
  verdictAfter,
} from "./shop";
import { symptomCheckOf, SYMPTOMS } from "./symptoms";

const RESTART = typed("kubectl -n shop rollout restart deployment/api deployment/web || true");
/** Their pods are at fault, so replacing them is a repair. */
const REPAIRED_BY_RESTART = new Set(["odd-replica"]);
const HARMLESS = [
  { object: "ConfigMap/shop/settings", field: "data.CURRENCY" },
  { object: "Deployment/shop/web", field: "spec.template.spec.containers[0].env[1]" },
  ...["web", "api"].map((name) => ({
    object: `Deployment/shop/${name}`,
    field: "spec.template.spec.containers[0].image",
  })),
];

/** A label's key may contain dots. */
const valueAt = (manifest: unknown, field: string): unknown =>
  field
    .split(/(?<!\.labels\..*)(?:\]?\.|\[|\]$)/)
    .reduce((value, key) => (key === "" ? value : Object(value)[key]), manifest);

function expectCauses({ start }: PreparedIncident, incident: Incident) {
  const causes = causesOf(incident, start.names);
  for (const { object, field } of causes.filter((cause) => !namesComponent(cause))) {
    const manifest = start.objects.find((one) => one.id === object)?.manifest;
    expect(manifest === undefined, object).toBe(field === "missing");
    if (field.endsWith("missing")) continue;
    // Admission adds fields to a pod, such as its priority, which count as those of its template.
    const pod = start.objects.find((one) => one.id.startsWith(`${object.replace("Deployment/", "Pod/")}-`));
    const value = valueAt(manifest, field) ?? valueAt(pod?.manifest, field.replace("spec.template.", ""));
    expect(value, `${object} ${field}`).toBeDefined();
  }
  const accepted = HARMLESS.filter((answer) => scoreCause(answer, causes, start.objects).field);
  expect(accepted).toHaveLength(incident.id === "image-tag" ? 1 : 0);
  // The debrief shows the change of an object, unless a machine was changed.
  expect(start.changes.length > 0 || causes.some(namesComponent)).toBe(true);
}

/** @returns the cluster, and the label with which its test must fail */
async function open(incident: Incident) {
  const prepared = await prepare(incident);
  const { line, label } = symptomCheckOf(incident);
  expect(prepared.session.runLine(line)).toMatchObject({ code: 0 });
  expect((await playAttempt(prepared, incident, { kind: "clue" })).clueAt, "the clue").toBeDefined();
  expectCauses(prepared, incident);
  return { prepared, label: expect.toBeOneOf(TIERS.map((tier) => forTier(label, tier))) };
}

/** A failing test spends most of its time waiting for a deadline. The variants' cases wait in full. */
function withShortDeadlines(incident: Incident): Incident {
  const test = incident.test.map((step) => {
    if (step.kind !== "expectation" || step.condition.when.kind !== "within") return step;
    const when = { ...step.condition.when, seconds: Math.min(step.condition.when.seconds, 30) };
    return { ...step, condition: { ...step.condition, when } };
  });
  return { ...incident, test };
}

/** The faults that CI plays. */
const SAMPLE = new Set([
  "cordoned-workers",
  "kubelet-stopped",
  "scheduler-flag",
  "image-tag",
  "memory-limit",
  "liveness-port",
  "autoscaler-request",
  "target-port",
  "network-policy",
  "coredns",
  "claim-name",
  "role-verb",
  "apiserver-manifest",
  "stale-rules",
  "first-replicas",
  "first-kubelet",
  "first-scheduler",
]);

/** For this one, CI also plays a prompt solution and a second variant. */
const THOROUGH = "target-port";

it("has each symptom in CI's sample", () => {
  const symptoms = Array.from(SAMPLE, (id) => variantOf(id).symptom.split("\n")[0]);
  expect(new Set(symptoms)).toEqual(new Set(Object.keys(SYMPTOMS)));
});

for (const fault of shopFaults)
  describe(`the fault ${fault.id}`, () => {
    const tier = soakUnless(SAMPLE.has(fault.id));
    const isThorough = fault.id === THOROUGH;
    it("shows its symptom and clue, fails after a restart, and passes after its solution", tier, async () => {
      const incident = variantOf(fault.id);
      const { prepared, label } = await open(incident);
      const moves = REPAIRED_BY_RESTART.has(fault.id) ? [] : RESTART;
      expect(await verdictAfter(prepared, withShortDeadlines(incident), moves)).toMatchObject({ label });
      expect(await verdictAfter(prepared, incident, solutionOf(incident))).toEqual({
        label: "",
        details: "",
      });
    });

    it("passes after a prompt solution", soakUnless(isThorough), async () => {
      const incident = variantOf(fault.id);
      const verdict = await verdictAfter(await prepare(incident), incident, solutionOf(incident));
      expect(verdict).toMatchObject({ details: "" });
    });

    for (const [index, incident] of variantsIn(catalog, [fault]).entries()) {
      const variant = Object.values(partOf(incident).values).join(", ");
      const variantTier = soakUnless(isThorough && index === 1);

      it(`with ${variant}, fails untouched, and passes after a late solution`, variantTier, async () => {
        const { prepared, label } = await open(incident);
        expect(await verdictAfter(prepared, incident, [])).toMatchObject({ label });
        expect(await verdictAfter(prepared, incident, solutionOf(incident))).toMatchObject({ details: "" });
      });
    }
  });

it("a healthy shop passes the shared test, and prints no clue", async () => {
  const healthy = { ...variantOf("target-port"), injection: [] };
  const prepared = await prepare(healthy);
  const incidents = variantsIn(catalog, shopFaults).map(partOf);
  const kinds = "all,configmaps,secrets,ingress,networkpolicies,pvc,quota,roles,endpointslices";
  const lines = new Set([
    ...["get -o wide", "get -o yaml", "describe"].flatMap((verb) => [
      `kubectl ${verb} ${kinds} -A`,
      `kubectl ${verb} nodes,namespaces,storageclasses`,
    ]),
    "kubectl events -A",
    ...incidents.map(({ clue }) => clue.command).filter((line) => !line.includes("db-backup")),
  ]);
  prepared.limit.release();
  prepared.session.advance(30 * SECOND);
  const output = Array.from(lines, (line) => prepared.session.runLine(line).printed).join("\n");
  const texts = new Set(incidents.flatMap(({ clue }) => clue.texts));
  expect([...texts].filter((text) => showsClue(output, text))).toEqual([]);
  expect(await verdictAfter(prepared, healthy, [])).toMatchObject({ details: "" });
});
