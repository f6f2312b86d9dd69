/** Adds the template's line to the cause of a failure, in a lab that tests a chart. */
import type { Cluster } from "../../cluster/cluster";
import { own } from "../../shared/data/own";
import { writtenField } from "../../shared/kubernetes/written-field";
import { causeOfMove } from "./cause";
import { objectOf } from "./commands/kubectl-lines";
import type { TestStep } from "../lessons/format/lab";
import { withNames } from "../lessons/judge/check-evaluator";
import type { Cause, ObjectName, StepFailure, TemplateCause } from "./results";
import { fieldOf } from "./submission/apply-submission";
import { nameOf, placeOf, RELEASE_ANNOTATION, type Manifest } from "./submission/manifest";
import type { RenderedManifest } from "./submission/rendered-manifests";
import { describes, type Rendering, type SubmittedChart } from "./submission/submitted-chart";
import type { TestCluster } from "./test-cluster";
import { TestScope } from "./test-scope";

const CONFLICT = 409;
const RENDERING_COMMAND = /^helm (?:install|upgrade|template) /;
const WORKLOADS = ["Deployment", "StatefulSet", "DaemonSet"];

/** The properties of a condition that one field decides, with the kinds that have it. */
const FIELDS: Readonly<Record<string, readonly [field: string, kinds: readonly string[]]>> = {
  wanted: ["spec.replicas", WORKLOADS],
  image: ["spec.template.spec.containers[0].image", WORKLOADS],
  workloads: ["spec.selector", ["Service"]],
  type: ["spec.type", ["Service"]],
};

function causeInField(manifest: Manifest, wanted: string): TemplateCause {
  const { kind, namespace, name, fields } = manifest;
  const field = writtenField(fields, wanted);
  return { type: "field", object: { kind, namespace, name }, field, place: placeOf(manifest, field) };
}

/** @param isQuoted the failure's message already has Helm's output */
function causeOfRendering(chart: SubmittedChart, isQuoted: boolean): TemplateCause | undefined {
  const { kind, message = "", file, line } = chart.rendering?.error ?? {};
  const place = file === undefined || line === undefined ? undefined : chart.placeOf(file, line);
  if (kind === undefined) return undefined;
  return kind === "dependency"
    ? { type: kind, place }
    : { type: "render", message: isQuoted ? "" : message, place };
}

function causeInError(cluster: Cluster, manifest: RenderedManifest): TemplateCause | undefined {
  const problem = manifest.findError(cluster);
  return problem && { type: "invalid", problem, place: { file: problem.file, line: problem.line } };
}

/** The API server has rejected an object of the latest `$` line. */
function causeOfRejection(
  cluster: Cluster,
  { lineEntry, rendering }: SubmittedChart,
): TemplateCause | undefined {
  const [rejection] = cluster.applies.rejectedSince(lineEntry);
  const manifest = rejection && rendering?.manifests.find((one) => describes(one, rejection));
  if (!rejection || !manifest) return undefined;
  // The editor would compare a hook with the existing object, but Helm creates hooks and never updates them.
  const isConflict = "status" in rejection && rejection.status === CONFLICT;
  return (
    (isConflict ? undefined : causeInError(cluster, manifest)) ??
    causeInField(manifest, fieldOf(rejection) ?? "")
  );
}

/** Helm has not sent an object. */
function causeOfRefusal(
  { cluster, storedObjects }: TestCluster,
  { manifests, release }: Rendering,
): TemplateCause | undefined {
  const invalid = manifests
    .filter(({ resource, name }) => resource === "" || name === "")
    .map((manifest) => causeInError(cluster, manifest))
    .find(Boolean);
  if (invalid) return invalid;
  for (const stored of storedObjects()) {
    // A template without a namespace describes its namesakes in all of them, but Helm reads only one.
    if (!cluster.applies.hasSeen(stored.metadata.uid)) continue;
    const owner = stored.metadata.annotations?.[RELEASE_ANNOTATION] ?? release;
    const object = nameOf(stored);
    const manifest = owner !== release && manifests.find((one) => describes(one, object));
    if (manifest) return { type: "taken", object, release: owner, place: placeOf(manifest, "metadata.name") };
  }
  return undefined;
}

function causeInObject(
  { written }: SubmittedChart,
  { kind, namespace, name }: ObjectName,
  field: string,
): TemplateCause | undefined {
  const manifest = written.find(
    (one) => one.kind === kind && one.name === name && ["", namespace || "default"].includes(one.namespace),
  );
  return manifest && causeInField(manifest, field);
}

function causeOfReading(
  chart: SubmittedChart,
  { names = {} }: StepFailure,
  step: TestStep | undefined,
): TemplateCause | undefined {
  const value = step?.kind === "expectation" ? step.condition.left : undefined;
  if (value?.kind !== "read") return undefined;
  const [field = "", kinds = []] = own(FIELDS, value.property) ?? [];
  const name = withNames(value.name, names);
  return kinds.map((kind) => causeInObject(chart, objectOf(kind, name), field)).find(Boolean);
}

/** Helm waits for hooks and workloads that the test does not name. */
function causeOfWaiting(session: TestCluster, { written }: SubmittedChart): Cause {
  const scope = new TestScope(session.cluster);
  scope.addNames(written.map(({ name }) => name));
  return causeOfMove(session, scope.problemsOf(session.scene()));
}

/** @param step the one that has failed */
export function withTemplateLine(
  session: TestCluster,
  chart: SubmittedChart,
  failure: StepFailure,
  step: TestStep | undefined,
): Cause {
  const { rendering } = chart;
  const hasLineFailed = step?.kind === "move" && step.move.kind === "typed";
  const read = step?.kind === "expectation" ? step.condition.left : undefined;
  const quotesHelm = hasLineFailed || (read?.kind === "line" && RENDERING_COMMAND.test(read.line));
  const refusal =
    causeOfRendering(chart, quotesHelm) ??
    causeOfRejection(session.cluster, chart) ??
    (hasLineFailed && rendering ? causeOfRefusal(session, rendering) : undefined);
  if (refusal && hasLineFailed) return { problems: [], template: refusal };
  const cause = hasLineFailed && rendering ? causeOfWaiting(session, chart) : failure.cause;
  const { check } = cause;
  const template =
    refusal ?? (check ? causeInObject(chart, check, check.field) : causeOfReading(chart, failure, step));
  return { ...cause, template };
}
