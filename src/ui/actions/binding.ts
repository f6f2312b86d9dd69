/** To be the scheduler: a pod that waits is bound to a machine by hand. */
import type { PodView } from "../../worker/protocol/protocol";
import { text } from "../i18n/text";
import { currentLists } from "../store/cluster-store";
import { prompt } from "./prompt";
import { ask } from "./requests";
import type { Action, ActionContext } from "./types";

/** What a drag carries of a pod: its uid. */
export const POD_DRAG_TYPE = "application/x-kubarium-pod";
/** The names of more machines are typed. */
const MOST_CHOICES = 8;

/** The same request as the scheduler's. Nobody checks whether the pod fits, until its kubelet does. */
export function bindPod({ namespace, name }: PodView, node: string): void {
  void ask(text.menu.bind, {
    method: "POST",
    path: `/api/v1/namespaces/${namespace}/pods/${name}/binding`,
    body: { apiVersion: "v1", kind: "Binding", metadata: { name }, target: { kind: "Node", name: node } },
  });
}

function waitingPod({ scene, entity }: ActionContext): PodView | undefined {
  const pod = entity?.kind === "pod" ? scene?.pods[entity.id] : undefined;
  return pod?.node === "" ? pod : undefined;
}

export const bindAction: Action = {
  id: "bind",
  group: "selected",
  main: () => text.menu.bind,
  label: () => text.menu.bind,
  shown: (context) => waitingPod(context) !== undefined,
  perform: (context) => {
    const pod = waitingPod(context);
    if (!pod) return;
    const { workers, masters } = currentLists();
    const choices = [...workers, ...masters].slice(0, MOST_CHOICES).map((value) => ({ value, note: "" }));
    void prompt({ title: text.ask.bind(pod.shortName), value: "", type: "text", choices }).then((answer) => {
      if (answer?.trim()) bindPod(pod, answer.trim());
    });
  },
};
