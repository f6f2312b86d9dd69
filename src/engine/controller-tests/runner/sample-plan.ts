/** Builds a plan from sample manifests. The goal is the end state of a run without faults. */
import { at, isRecord, textIn } from "../../../shared/data/record";
import { controllerManifests, type Manifest } from "../../../shared/kubernetes/controller-manifests";
import { compareText } from "../../../shared/text/compare";
import { isDeleting } from "../../../kubernetes/api/objects/meta";
import type { ApiObject } from "../../../kubernetes/api/types";
import type { ClusterOptions } from "../../../cluster/cluster";
import { requestError } from "../../../cluster/command-validation";
import { InvalidInput, type Driver, type Steps } from "./driver";
import { creation, type Plan, type Violation } from "./plan";
import { describeObject, runsController } from "./store-log";
import { FINAL_HOLD, GOAL_TIMEOUT, TestRun } from "./test-run";

const MAX_MANIFESTS = 20;

/** The cluster or a scheduler chooses these fields, so only their presence is compared. */
const ASSIGNED_FIELDS = new Set([
  "nodeName",
  "clusterIP",
  "clusterIPs",
  "nodePort",
  "healthCheckNodePort",
  "volumeName",
]);
/** Uids, times, and the random suffix of a pod's token volume. */
const GENERATED_TEXT =
  /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|\d{4}-\d\d-\d\dT[\d:.]+Z|kube-api-access-\w+/g;

const isManifest = (value: unknown): value is Manifest =>
  /^[\w.-]+(?:\/\w+)?$/.test(textIn(value, "apiVersion")) &&
  textIn(value, "kind") !== "" &&
  textIn(at(value, "metadata"), "name") !== "" &&
  typeof (at(value, "metadata.namespace") ?? "") === "string" &&
  requestError({ method: "POST", path: "/", body: value }) === undefined;

const isDefinition = ({ kind }: Manifest): boolean => kind === "CustomResourceDefinition";

/** Returns the manifests with namespaces first. */
function validate(input: readonly unknown[]): Manifest[] {
  if (input.length > MAX_MANIFESTS)
    throw new InvalidInput({ key: "too-many", values: { max: MAX_MANIFESTS } });
  const reserved = new Set(controllerManifests("").map(describeObject));
  const manifests = input.map((value, i) => {
    if (!isManifest(value)) throw new InvalidInput({ key: "malformed", values: { position: i + 1 } });
    const object = describeObject(value);
    if (reserved.has(object)) throw new InvalidInput({ key: "reserved", values: { object } });
    return value;
  });
  if (manifests.every(isDefinition)) throw new InvalidInput({ key: "empty", values: {} });
  return manifests.sort((a, b) => Number(b.kind === "Namespace") - Number(a.kind === "Namespace"));
}

/** Serializes an object for comparison. Omits the values of `data`, which may be generated, such as passwords. */
function specOf(object: ApiObject): string {
  const keys = Object.keys(at(object, "data") ?? {}).sort(compareText);
  return JSON.stringify([object.metadata.namespace, at(object, "spec"), keys], (key, value: unknown) => {
    if (ASSIGNED_FIELDS.has(key)) return true;
    return isRecord(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => compareText(a, b)))
      : value;
  }).replace(GENERATED_TEXT, "");
}

/** Excludes the controller's own objects, and those created at boot, except Nodes. */
const comparedObjects = ({ store }: Driver, kind: string): ApiObject[] =>
  store.list(kind).filter((object) => {
    const isSystem = kind !== "Node" && store.changesOf(object)[0]?.at === 0;
    return !isSystem && !runsController(object) && !isDeleting(object);
  });

function compare(driver: Driver, endState: ReadonlyMap<string, readonly string[]>): Violation | undefined {
  for (const [kind, specs] of endState) {
    const objects = comparedObjects(driver, kind);
    if (objects.length !== specs.length)
      return { key: "count-differs", values: { kind, have: objects.length, wanted: specs.length } };
    const unmatched = [...specs];
    for (const object of objects) {
      const i = unmatched.indexOf(specOf(object));
      if (i < 0) return { key: "spec-differs", values: { object: describeObject(object) } };
      unmatched.splice(i, 1);
    }
  }
  return undefined;
}

/** Runs until the controller has stopped writing. It must have had an effect, and must not still throw. */
function* settle(run: TestRun): Steps {
  const { driver, calls, changedAt } = run;
  const isBusy = (): boolean =>
    calls.storedSince(driver.now - FINAL_HOLD).length > 0 ||
    calls.reconciles.some(({ at: start, requeueAfter = 0 }) => start + requeueAfter > driver.now);
  do yield* driver.wait(FINAL_HOLD);
  while (driver.now < changedAt + GOAL_TIMEOUT && isBusy());
  if (calls.storedSince(0).length === 0) run.fail({ key: "no-effect", values: {} });
  if (run.instances.at(-1)?.problem) run.fail({ key: "keeps-throwing", values: {} });
}

export function* samplePlan(
  source: string,
  input: readonly unknown[],
  options?: ClusterOptions,
): Steps<Plan> {
  const manifests = validate(input);
  const plan: Plan = {
    *setUp(driver) {
      yield* driver.apply(manifests.filter(isDefinition));
      // Reports an unknown kind as bad input, before a controller that watches it can fail.
      for (const manifest of manifests) yield* driver.collectionPath(manifest);
    },
    samples: manifests.filter((manifest) => !isDefinition(manifest)),
    reconciled: [],
    changes: [],
    edgeCases: [],
    refusable: [],
    childKinds: [],
    goal: () => undefined,
  };
  const run = yield* TestRun.start({ source, plan, options });
  const { driver, calls } = run;
  yield* run.change(creation(plan.samples));
  yield* settle(run);

  const samples = plan.samples.map((sample) => {
    const defaulted = {
      ...sample,
      metadata: { ...sample.metadata, namespace: sample.metadata.namespace || "default" },
    };
    return driver.store.changesOf(defaulted).length > 0 ? defaulted : sample;
  });
  const [primary = "", ...secondary] = run.instances.at(-1)?.kinds ?? [];
  const kinds = new Set([...calls.storedSince(0), ...samples].map(({ kind }) => kind));
  kinds.delete("Event");
  const endState = new Map([...kinds].map((kind) => [kind, comparedObjects(driver, kind).map(specOf)]));
  // Deleting a namespace would also delete the samples in it.
  const deletable = samples.filter(
    ({ kind, metadata: { name } }) =>
      kind !== "Namespace" ||
      (name !== "default" && !samples.some(({ metadata }) => metadata.namespace === name)),
  );
  const reconciled = deletable.filter(({ kind }) => kind === primary);
  return {
    ...plan,
    samples,
    reconciled: reconciled.length > 0 ? reconciled : deletable,
    childKinds: secondary.some((kind) => kinds.has(kind) && kind !== "Namespace") ? secondary : [primary],
    goal: (current) => compare(current, endState),
  };
}
