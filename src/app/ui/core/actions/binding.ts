/** Manual scheduling: binds a pending pod to a node. */
import type { PodView } from "../../../worker/protocol/protocol";
import { text } from "../../../i18n/text";
import { currentLists, useCluster } from "../scene/cluster-store";
import { prompt } from "./prompt";
import { requestOrToast } from "./requests";
import type { Action, ActionContext } from "./types";
import { ownMasters } from "../settings/map-details";

/** Drag data type for a pod's uid. */
export const POD_DRAG_TYPE = "application/x-kubarium-pod";
/** Maximum number of nodes offered as choices. Other node names must be typed. */
const MAX_CHOICES = 8;

/** Sends the same request as the scheduler. Only the kubelet checks whether the pod fits. */
export function bindPod({ namespace, name }: PodView, node: string): void {
  void requestOrToast(text.menu.bind, {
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
    const nodes = [...currentLists().workers, ...ownMasters(useCluster.getState())];
    const choices = nodes.slice(0, MAX_CHOICES).map((value) => ({ value, note: "" }));
    void prompt({ title: text.prompts.bind(pod.shortName), value: "", type: "text", choices }).then(
      (input) => {
        if (input?.trim()) bindPod(pod, input.trim());
      },
    );
  },
};
