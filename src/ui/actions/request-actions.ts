/** Actions that send a traced request and open its tour. */
import { text } from "../../i18n/text";
import type { TraceRequest } from "../../shared/contracts/request-trace";
import { currentScene } from "../store/cluster-store";
import { openLayer, updateDiagram } from "../store/navigation";
import { traceRequest } from "../store/session-transport";
import { toastError } from "./requests";

/** Opens the tour of a trace: by default, of the newest one at the displayed instant. */
export function openRequestTour(id: number | undefined = currentScene()?.lastTrace?.id): void {
  if (id === undefined) return;
  updateDiagram({ view: "machines" });
  openLayer({ name: "tour", stop: 0, trace: id });
}

/** Sends a request and opens its tour. Shows a toast if the request cannot be sent. */
export const sendRequest = (request: TraceRequest): Promise<void> =>
  traceRequest(request).then(
    ({ id }) => openRequestTour(id),
    (error: unknown) => toastError(text.toast.failed(text.menu.sendRequest), error),
  );
