/** The queries of the Objects view. */
import type { CaptionView } from "../../../../scene/model/captions";
import type { ObjectsQuery } from "../../../../scene/objects/types";
import type { RequestOf } from "../../../worker/protocol/protocol";
import { entityMark, type Entity } from "../../core/navigation/entity-mark";
import { sceneOf, type ClusterState } from "../../core/scene/cluster-store";
import type { Slide } from "../../core/session/slide";

/** How long a ReplicaSet shows its previous replica count (µs). */
const PREVIOUS_COUNT_DURATION = 1e6;

export function justScaled(state: ClusterState): readonly CaptionView[] {
  const { story, looking } = state;
  const time = looking?.time ?? sceneOf(state)?.time ?? 0;
  const since = story.slice(story.findLastIndex(({ at }) => at < time - PREVIOUS_COUNT_DURATION) + 1);
  return since.filter(({ key, at }) => key === "replicaset-scaled" && at <= time);
}

/** A selection adds the objects that it uses, which a slide has not introduced. */
export const selectedMark = (selected: Entity | null, slide: Slide | null): string =>
  selected && (slide === null || slide.hasSelection) ? entityMark(selected.kind, selected.id) : "";

export type ObjectsChoice = Required<
  Pick<ObjectsQuery, "namespace" | "workload" | "hiddenKinds" | "isOnSlide" | "selected">
>;

/** @param captions undefined for a slide's step before */
export const objectsRequest = (
  choice: ObjectsChoice,
  context: Pick<ObjectsQuery, "at" | "lastNamespace" | "ignoredNamespaces" | "known">,
  captions?: readonly CaptionView[],
): RequestOf<"objects"> => ({
  t: "objects",
  query: { ...choice, ...context, ...(captions && { narratedIds: captions.flatMap(({ about }) => about) }) },
});
