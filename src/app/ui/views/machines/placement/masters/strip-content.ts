/** Chooses the pods of the strip below the masters, and how much each shows. */
import { isInSystemNamespace } from "../../../../../../shared/kubernetes/system-namespace";
import type { PodView } from "../../../../../worker/protocol/protocol";
import type { Form } from "../../../shared/kit/forms";
import { listedPods } from "../content";

/** The most pods that have a line for their status, that always keep their names, and that a list draws. */
const MAX_PODS = { card: 3, alwaysNamed: 6, listed: 30 };

/** The key of the pods without a node in the scene's `podsOf`. */
export const NO_NODE = "";

export const usersPods = (
  podsOf: Readonly<Record<string, readonly PodView[]>>,
  nodes: readonly string[],
): readonly PodView[] => nodes.flatMap((id) => podsOf[id] ?? []).filter((pod) => !isInSystemNamespace(pod));

export const levelFor = (count: number): "card" | "name" => (count <= MAX_PODS.card ? "card" : "name");

export const drawnPods = (pods: readonly PodView[], truth: boolean): readonly PodView[] =>
  listedPods(pods, MAX_PODS.listed, truth);

export const isCrowded = (count: number): boolean => count > MAX_PODS.alwaysNamed;

/** Adds forms without the pods' names, which the frame takes only if the names do not fit. */
export const withSquareForms = (forms: readonly Form[]): readonly Form[] => [
  ...forms,
  ...forms.map((form) => ({ ...form, name: `${form.name} squares` })),
];
