import { at } from "../../shared/data/record";
import { deepEqual } from "../../sim/api/deep-equal";
import { isDeleting } from "../../sim/api/objects/meta";
import type { ApiObject } from "../../sim/api/types";
import { EXERCISES, MIRROR_LABELS, SAMPLE_CONFIG_MAP as SOURCE, sampleNamespace } from "../exercises";
import type { Driver } from "./driver";
import { creation, leftOver, missingSample, pendingDeletion } from "./plan";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { describeObject, objectId } from "./store-log";

const UNLABELLED = { ...SOURCE, metadata: { name: "private", namespace: "default" } };

const patch =
  (key: "edit" | "label", object: ApiObject, body: object): ChangeFactory =>
  (driver) => ({
    description: { key, values: { object: describeObject(object) } },
    *apply() {
      yield* driver.patch(object, body);
    },
  });

const editSource = patch("edit", SOURCE, { data: { color: "green", size: "large" } });
const labelNamespace = patch("label", sampleNamespace("team-c"), { metadata: { labels: MIRROR_LABELS } });

const targetsOf = ({ declared }: Driver): string[] =>
  [...declared.values()]
    .filter(({ kind, metadata }) => kind === "Namespace" && metadata.labels?.["mirror"] === "true")
    .map(({ metadata }) => metadata.name ?? "");

const copiesOf = ({ store }: Driver, { metadata: source }: ApiObject): ApiObject[] =>
  store
    .list("ConfigMap")
    .filter(({ metadata }) => metadata.name === source.name && metadata.namespace !== source.namespace);

function goal(driver: Driver): Violation | undefined {
  const source = driver.declared.get(objectId(SOURCE));
  const copies = copiesOf(driver, SOURCE);
  if (source === undefined) return leftOver(copies);
  const targets = targetsOf(driver);
  for (const namespace of targets) {
    const copy = copies.find(({ metadata }) => metadata.namespace === namespace);
    if (copy === undefined || isDeleting(copy)) return { key: "copy-missing", values: { namespace } };
    if (!deepEqual(at(copy, "data"), at(source, "data")))
      return { key: "copy-differs", values: { object: describeObject(copy) } };
  }
  const unwanted =
    copies.find(({ metadata }) => !targets.includes(metadata.namespace ?? "")) ??
    copiesOf(driver, UNLABELLED)[0];
  return unwanted && { key: "copy-unwanted", values: { object: describeObject(unwanted) } };
}

export const MIRROR_PLAN: Plan = {
  setUp: (driver) => driver.declare(EXERCISES.mirror.setup),
  samples: [SOURCE],
  reconciled: [SOURCE],
  changes: [editSource],
  edgeCases: [labelNamespace, creation([UNLABELLED])],
  refusable: [labelNamespace, editSource],
  childKinds: ["ConfigMap"],
  cleanup: "finalizer",
  goal: (driver) => missingSample(driver) ?? pendingDeletion(driver) ?? goal(driver),
  count: (driver) => ({
    have: copiesOf(driver, SOURCE).length,
    wanted: driver.declared.has(objectId(SOURCE)) ? targetsOf(driver).length : 0,
  }),
};
