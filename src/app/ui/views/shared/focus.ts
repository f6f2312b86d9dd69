/** Chooses the workload that a view follows. */
import type { CaptionView, MarkView, Scene } from "../../../worker/protocol/protocol";

interface FocusInput {
  readonly scene: Scene;
  /** The ids that may get the focus without a selection. The default is the first that is no add-on. */
  readonly candidates: readonly string[];
  /** The user's actions up to the displayed time. */
  readonly marks: readonly MarkView[];
  readonly story: readonly CaptionView[];
}

export const isBarePod = (id: string): boolean => id.startsWith("Pod/");

/** The namespaces into which add-ons are installed. */
export const addOnNamespaces = ({ workloads }: Scene): string[] => [
  ...new Set(Object.values(workloads).flatMap(({ isAddOn, namespace }) => (isAddOn ? namespace : []))),
];

/** The id of a workload, or of the workload of the pod with this UID. A CronJob stands for its Jobs. */
export function workloadIdOf({ workloads, pods }: Scene, id: string): string {
  const own = pods[id]?.workload ?? id;
  const parent = workloads[own]?.cronJob;
  return parent !== undefined && workloads[parent] ? parent : own;
}

/** The workloads that an action names: the one that was scaled or updated, or the one that now serves the users. */
function namedBy({ deed: action }: MarkView, { scene, candidates }: FocusInput): readonly string[] {
  if (action.key === "scale" || action.key === "image")
    return candidates.filter((id) => scene.workloads[id]?.name === action.values.name && !isBarePod(id));
  if (action.key !== "traffic-target") return [];
  const pods = scene.services[scene.traffic.service ?? ""]?.pods ?? [];
  const serving = new Set(pods.map((uid) => workloadIdOf(scene, uid)));
  return candidates.filter((id) => serving.has(id)).slice(0, 1);
}

/** The workload that the newest action names, or else the first that a caption after it is about, except add-ons. */
export function actedOn(input: FocusInput): string | undefined {
  const { scene, candidates, marks, story } = input;
  const allowed = new Set(candidates.filter((id) => !scene.workloads[id]?.isAddOn));
  for (const mark of marks.toReversed()) {
    const [named, other] = namedBy(mark, input);
    if (named !== undefined && other === undefined) return named;
    const narrated = story
      .filter(({ at }) => at >= mark.at && at <= scene.time)
      .flatMap(({ about }) => about.map((id) => workloadIdOf(scene, id)))
      .filter((id) => allowed.has(id));
    // A pod that has lost its owner matters less than the workload that replaces it.
    const found = narrated.find((id) => !isBarePod(id)) ?? narrated[0];
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The number of actions that have happened at the displayed time. */
export const pastActionCount = (marks: readonly MarkView[], time: number): number =>
  marks.findLastIndex(({ at }) => at <= time) + 1;

/** The workload that was last acted on, else the default. */
export const focusOf = (input: FocusInput): string =>
  (input.candidates.length < 2 ? undefined : actedOn(input)) ??
  input.candidates.find((id) => !input.scene.workloads[id]?.isAddOn) ??
  input.candidates[0] ??
  "";
