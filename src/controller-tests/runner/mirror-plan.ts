import { at } from "../../shared/data/record";
import { deepEqual } from "../../sim/api/deep-equal";
import { isDeleting } from "../../sim/api/objects/meta";
import type { ApiObject } from "../../sim/api/types";
import { EXERCISES, MIRROR_LABELS, SAMPLE_CONFIG_MAP as SOURCE, sampleNamespace } from "../exercises";
import type { Driver } from "./driver";
import { creation, leftOver, missingSample, pendingDeletion } from "./plan";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { describeObject, objectId } from "./store-log";

const SECOND_SOURCE = { ...SOURCE, metadata: { ...SOURCE.metadata, name: "limits" }, data: { users: "10" } };
const SOURCES = [SOURCE, SECOND_SOURCE];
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
const removeKey = patch("edit", SOURCE, { data: { color: null } });
const labelNamespace = patch("label", sampleNamespace("team-c"), { metadata: { labels: MIRROR_LABELS } });

const targetsOf = ({ declared }: Driver): string[] =>
  [...declared.values()]
    .filter(({ kind, metadata }) => kind === "Namespace" && metadata.labels?.["mirror"] === "true")
    .map(({ metadata }) => metadata.name ?? "");

const copiesOf = ({ store }: Driver, { metadata: source }: ApiObject): ApiObject[] =>
  store
    .list("ConfigMap")
    .filter(({ metadata }) => metadata.name === source.name && metadata.namespace !== source.namespace);

const dataKeys = (object: ApiObject): string[] => Object.keys(at(object, "data") ?? {});

const unwanted = (copy: ApiObject | undefined): Violation | undefined =>
  copy && { key: "copy-unwanted", values: { object: describeObject(copy) } };

function checkCopies(driver: Driver, sample: ApiObject): Violation | undefined {
  const source = driver.declared.get(objectId(sample));
  const copies = copiesOf(driver, sample);
  if (source === undefined) return leftOver(copies);
  const targets = targetsOf(driver);
  for (const namespace of targets) {
    const copy = copies.find(({ metadata }) => metadata.namespace === namespace);
    const object = describeObject({ ...source, metadata: { ...source.metadata, namespace } });
    if (copy === undefined || isDeleting(copy)) return { key: "copy-missing", values: { object, namespace } };
    const dataKey = dataKeys(copy).find((key) => !dataKeys(source).includes(key));
    if (dataKey !== undefined) return { key: "copy-extra-key", values: { object, dataKey } };
    if (!deepEqual(at(copy, "data"), at(source, "data"))) return { key: "copy-differs", values: { object } };
  }
  return unwanted(copies.find(({ metadata }) => !targets.includes(metadata.namespace ?? "")));
}

export const MIRROR_PLAN: Plan = {
  setUp: (driver) => driver.declare(EXERCISES.mirror.setup),
  samples: [SOURCE],
  reconciled: [SOURCE],
  changes: [editSource],
  edgeCases: [removeKey, labelNamespace, creation([UNLABELLED, SECOND_SOURCE])],
  refusable: [labelNamespace, editSource],
  childKinds: ["ConfigMap"],
  cleanup: "finalizer",
  goal: (driver) =>
    missingSample(driver) ??
    pendingDeletion(driver) ??
    checkCopies(driver, SOURCE) ??
    checkCopies(driver, SECOND_SOURCE) ??
    unwanted(copiesOf(driver, UNLABELLED)[0]),
  count: (driver) => ({
    have: SOURCES.flatMap((source) => copiesOf(driver, source)).length,
    wanted:
      SOURCES.filter((source) => driver.declared.has(objectId(source))).length * targetsOf(driver).length,
  }),
};
