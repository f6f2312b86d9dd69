import { at } from "../../../shared/data/record";
import type { Manifest } from "../../../shared/kubernetes/controller-manifests";
import { deepEqual } from "../../../shared/data/deep-equal";
import { isDeleting } from "../../../kubernetes/api/objects/meta";
import type { ApiObject } from "../../../kubernetes/api/types";
import { SECOND } from "../../../machine/kernel/time";
import { EXERCISES, MIRROR_LABELS, SAMPLE_CONFIG_MAP as SOURCE, sampleNamespace } from "../exercises";
import type { Driver } from "./driver";
import { creation, deletion, inNamespace, leftOver, missingSample, pendingDeletion } from "./plan";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { describeObject, objectId, type StoredChange } from "./store-log";

/** The finalizer of another controller, and the annotation that it sets before it removes the finalizer. */
const BACKUP = "example.com/backup";

const configMap = (namespace: string, name: string, metadata: object = {}): Manifest => ({
  ...SOURCE,
  metadata: { name, namespace, ...metadata },
  data: { owner: namespace },
});

/** A source whose own namespace also has the mirror label. */
const SECOND_SOURCE = configMap("team-a", "limits", { labels: MIRROR_LABELS, finalizers: [BACKUP] });
const SOURCES = [SOURCE, SECOND_SOURCE];
const NOT_SOURCES = [
  configMap("default", "private"),
  configMap("team-b", "notes", { labels: { mirror: "false" } }),
];
/** A ConfigMap with a source's name that is not a copy, because its namespace lacks the label. */
const SAME_NAME = configMap("default", "limits");
const EDITED_COPY = inNamespace("team-a", SOURCE);
/** The key that the test adds to `EDITED_COPY`. No source has it. */
const EDITED_KEY = "edited";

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
const editCopy = patch("edit", EDITED_COPY, { data: { size: "small", [EDITED_KEY]: "yes" } });
const labelNamespace = patch("label", sampleNamespace("team-c"), { metadata: { labels: MIRROR_LABELS } });

/** The other controller removes its finalizer only after the controller under test has had time to remove its own. */
const deleteSecondSource: ChangeFactory = (driver) => ({
  ...deletion(SECOND_SOURCE)(driver),
  *apply() {
    yield* driver.delete(SECOND_SOURCE);
    yield* driver.wait(5 * SECOND);
    yield* driver.patch(SECOND_SOURCE, { metadata: { annotations: { [BACKUP]: "done" } } });
    const body = { metadata: { "$deleteFromPrimitiveList/finalizers": [BACKUP] } };
    yield* driver.strategicPatch(SECOND_SOURCE, body);
  },
});

const targetsOf = ({ declared }: Driver, source: ApiObject): string[] =>
  [...declared.values()]
    .filter(({ kind, metadata }) => kind === "Namespace" && metadata.labels?.["mirror"] === "true")
    .map(({ metadata }) => metadata.name ?? "")
    .filter((name) => name !== source.metadata.namespace);

const copiesOf = ({ store, declared }: Driver, { metadata: source }: ApiObject): ApiObject[] =>
  store
    .list("ConfigMap")
    .filter(({ metadata }) => metadata.name === source.name && metadata.namespace !== source.namespace)
    .filter((object) => !declared.has(objectId(object)));

const dataKeys = (object: ApiObject): string[] => Object.keys(at(object, "data") ?? {});

const unwanted = (copy: ApiObject | undefined): Violation | undefined =>
  copy && { key: "copy-unwanted", values: { object: describeObject(copy) } };

function checkCopies(driver: Driver, sample: ApiObject): Violation | undefined {
  const source = driver.declared.get(objectId(sample));
  const copies = copiesOf(driver, sample);
  if (source === undefined) return leftOver(copies);
  const targets = targetsOf(driver, source);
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

const awaitsBackup = (object: ApiObject | undefined): boolean =>
  object?.metadata.finalizers?.includes(BACKUP) === true;

/** Finds damage that a later reconcile could hide. */
function invariant({ declared }: Driver, { before, object, isRemoval }: StoredChange): Violation | undefined {
  if (object.kind !== "ConfigMap") return undefined;
  const id = objectId(object);
  const values = { object: describeObject(object) };
  if (dataKeys(object).includes(EDITED_KEY) && id !== objectId(EDITED_COPY))
    return { key: "copy-as-source", values: { ...values, copy: describeObject(EDITED_COPY) } };
  const isBackupDue = awaitsBackup(before) && before?.metadata.annotations?.[BACKUP] === undefined;
  if (id === objectId(SECOND_SOURCE) && isBackupDue && (isRemoval || !awaitsBackup(object)))
    return { key: "foreign-finalizer", values: { ...values, finalizer: BACKUP } };
  const sample = declared.get(id);
  if (sample === undefined) return undefined;
  if (isRemoval || isDeleting(object)) return { key: "sample-deleted", values };
  // The test declares an edit before it is stored, so the previous data is allowed too.
  const isIntact = [sample, before].some((allowed) => deepEqual(at(allowed, "data"), at(object, "data")));
  return isIntact ? undefined : { key: "sample-changed", values };
}

export const MIRROR_PLAN: Plan = {
  setUp: (driver) => driver.declare(EXERCISES.mirror.setup),
  samples: [SOURCE],
  reconciled: [SOURCE],
  changes: [editSource],
  edgeCases: [
    removeKey,
    editCopy,
    deletion(inNamespace("team-b", SOURCE)),
    labelNamespace,
    creation([sampleNamespace("team-d", MIRROR_LABELS), sampleNamespace("team-e", { mirror: "false" })]),
    creation(NOT_SOURCES),
    creation([SAME_NAME, SECOND_SOURCE]),
    deleteSecondSource,
  ],
  refusable: [editSource, labelNamespace],
  refusedKind: "ConfigMap",
  childKinds: ["ConfigMap"],
  cleanup: "finalizer",
  goal: (driver) =>
    missingSample(driver) ??
    pendingDeletion(driver) ??
    checkCopies(driver, SOURCE) ??
    checkCopies(driver, SECOND_SOURCE) ??
    unwanted(NOT_SOURCES.flatMap((object) => copiesOf(driver, object))[0]),
  invariant,
  count: (driver) => ({
    have: SOURCES.flatMap((source) => copiesOf(driver, source)).length,
    wanted: SOURCES.filter((source) => driver.declared.has(objectId(source))).flatMap((source) =>
      targetsOf(driver, source),
    ).length,
  }),
};
