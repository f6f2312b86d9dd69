/** Reads the pods behind a Service. */
import { compareText } from "../../../shared/text/compare";
import type { PodView, Scene, ServiceView } from "../../worker/protocol/protocol";

/** The pods that the EndpointSlices list as ready. */
const podsOf = (service: ServiceView, { pods }: Scene): readonly PodView[] =>
  (service.pods ?? []).flatMap((uid) => pods[uid] ?? []);

/** The EndpointSlices lag behind the pods' status, which lags behind their machines. */
export const servingPods = (service: ServiceView, scene: Scene): number =>
  podsOf(service, scene).filter(({ look, actual }) => look === "ready" && actual === "ready").length;

/** Such as `Deployment/web, Pod/shop/debug`. */
export function servingWorkloads(service: ServiceView, scene: Scene): string {
  const ids = podsOf(service, scene).map(({ workload }) => workload.replace(/\/default\//, "/"));
  return [...new Set(ids)].toSorted(compareText).join(", ");
}
