/** Actions that send a traced request and open its tour. */
import { text } from "../../../i18n/text";
import type { RequestTrace, TraceRequest } from "../../../../shared/contracts/request-trace";
import { currentScene, useCluster } from "../scene/cluster-store";
import { navigate, openLayer, updateDiagram } from "../navigation/navigation";
import { traceRequest } from "../session/session-transport";
import { attempt, toastError } from "./requests";
import type { Action } from "./types";

/** Opens the tour of a trace: by default, of the newest one at the displayed instant. */
export function openRequestTour(id: number | undefined = currentScene()?.lastTrace?.id, stop = 0): void {
  if (id === undefined) return;
  updateDiagram({ view: "machines" });
  openLayer({ name: "tour", stop, trace: id });
}

/** Sends a request and opens its tour. Shows a toast if the request cannot be sent. */
export const sendRequest = (request: TraceRequest): Promise<void> =>
  traceRequest(request).then(
    ({ id }) => openRequestTour(id),
    (error: unknown) => toastError(text.toast.failed(text.menu.sendRequest), error),
  );

/** True if no action followed the one that sent the request, up to the displayed instant. */
export function isOfLastAction({ startedAt }: RequestTrace): boolean {
  const { clock, looking } = useCluster.getState();
  const action = clock.marks.findLast(({ done }) => !looking || done < looking.done);
  return !action || action.at <= startedAt;
}

export const sendRequestAction: Action = {
  id: "send-request",
  group: "cluster",
  label: () => text.menu.sendRequest,
  main: () => text.menu.sendRequest,
  shown: ({ scene, entity }) =>
    entity?.kind === "pod"
      ? Boolean(scene?.pods[entity.id]?.ip)
      : entity?.kind === "service" || entity?.id === "users",
  perform: (context) =>
    attempt(
      text.menu.sendRequest,
      import("./default-request").then(({ defaultRequest }) => {
        const { needsInput, ...request } = defaultRequest(context);
        return needsInput
          ? void navigate({ type: "open", layer: { name: "request", ...request }, selected: null })
          : sendRequest(request);
      }),
    ),
};
