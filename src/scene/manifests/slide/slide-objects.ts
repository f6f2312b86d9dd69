/** The worker's query behind a slide's **Open in Files**. */
import { canBeFollowed, type Cluster } from "../../../cluster/cluster";
import { DISK_DRIVER } from "../../../kubernetes/api/kinds/storage-class";
import type { Micros } from "../../../machine/kernel/time";
import type { SlideObject, SlideObjects } from "../../../shared/contracts/slide-objects";
import { textIn } from "../../../shared/data/record";
import { firstPart } from "../../../shared/text/path";
import type { UserWrite } from "../../inspection/archive";
import { storedAt, type StoredObjects } from "../../objects/stored";
import { definitionOf } from "../authored/authored-at";
import { authoredContent, authoredFile } from "../authored/authored-file";
import { fieldChanges } from "./field-changes";
import { ownWrites } from "./own-writes";
import { simulatedImages } from "./simulated-images";

interface Context {
  readonly time: Micros;
  /** At the slide's end. */
  readonly remaining: StoredObjects;
  /** Also those that the slide deletes. */
  readonly known: StoredObjects;
  /** The writes of the slide's own objects, by subject. */
  readonly own: ReadonlyMap<string, readonly UserWrite[]>;
}

/** Other objects are rejected unless these exist. */
const FIRST_KINDS: ReadonlySet<string> = new Set([
  "Namespace",
  "CustomResourceDefinition",
  "PriorityClass",
  "RuntimeClass",
  "ServiceAccount",
]);

function slideObject(
  writes: readonly UserWrite[],
  { time, remaining, known, own }: Context,
): SlideObject | [] {
  const index = writes.findLastIndex(({ at }) => at <= time);
  const [shown, ...later] = writes.slice(Math.max(0, index));
  const definition = shown && definitionOf(known, [shown.subject, shown.next]);
  if (!shown || !definition) return [];
  const { subject, next: object } = shown;
  const { apiVersion, kind } = definition;
  const { namespace = "", name = "" } = object.metadata;
  const versions = [shown, ...later].map(({ next }) => authoredContent({ ...next, apiVersion }, definition));
  return {
    apiVersion,
    kind,
    namespace,
    name,
    file: authoredFile({ ...object, apiVersion }, definition),
    isCreatedLater: index < 0,
    laterChanges: later.flatMap(({ next }, i) => fieldChanges(versions[i], versions[i + 1], next)),
    isDeleted: !remaining.has(subject),
    needsAddOn:
      definition.custom !== undefined && !own.has(`customresourcedefinitions/${firstPart(subject)}`),
    images: simulatedImages(object),
    provisioner: textIn(object, "provisioner") === DISK_DRIVER ? DISK_DRIVER : null,
  };
}

/**
 * The objects that users wrote and that exist at some time after the setup. The cluster must be at the slide's end.
 * @param time the displayed time, whose version of each object is chosen
 */
export function slideObjects(cluster: Cluster, time: Micros): SlideObjects {
  const firstAction = cluster.history.entries.find(({ command }) => !command.setup && canBeFollowed(command));
  const start = Math.min(time, firstAction?.at ?? time);
  const remaining: StoredObjects = storedAt(cluster) ?? new Map();
  const opening = storedAt(cluster, start) ?? remaining;
  const { writes, prerequisites } = ownWrites(cluster);
  const current = writes.filter(
    ({ subject, at, next }) => at > start || opening.get(subject)?.metadata.uid === next.metadata.uid,
  );
  const own = Map.groupBy(current, ({ subject }) => subject);
  const known = new Map([
    ...current.map(({ subject, next }) => [subject, next] as const),
    ...opening,
    ...remaining,
  ]);
  const bySubject = new Map(
    Array.from(own, ([subject, all]) => [subject, slideObject(all, { time, remaining, known, own })]),
  );
  // Before any command, there are only the installer's writes.
  const firstCommand = cluster.history.entries.find(({ command }) => canBeFollowed(command))?.at ?? Infinity;
  const written = current.find(({ at }) => at > start) ?? current.findLast(({ at }) => at > firstCommand);
  const rank = ({ kind }: SlideObject): number => Number(!FIRST_KINDS.has(kind));
  const objects = [...bySubject.values()].flat().toSorted((a, b) => rank(a) - rank(b));
  const main = bySubject.get(written?.subject ?? "");
  return {
    objects,
    prerequisites,
    mainIndex: Math.max(
      0,
      objects.findIndex((one) => one === main),
    ),
  };
}
