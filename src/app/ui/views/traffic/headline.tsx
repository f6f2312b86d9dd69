/** States whether calls fail, and names the deepest failing call. */
import type { ReactNode } from "react";
import { trafficMessages } from "../../../i18n/traffic";
import type { TrafficEdge, TrafficGraph } from "../../../../scene/traffic/types";
import { Button } from "../../core/components/button";
import { sceneOf, useCluster, type ClusterState } from "../../core/scene/cluster-store";
import { followEdge } from "./graph";
import { nameOf } from "./labels";
import { podsOfWorkload } from "./workload-pods";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";

function headlineOf(view: TrafficGraph): string {
  const words = trafficMessages();
  const [first, last] = [view.failureChain[0], view.failureChain.at(-1)];
  if (first === undefined || last?.failure === undefined) {
    if (view.edges.some(({ failed }) => failed > 0)) return words.recovered;
    return view.edges.some(({ total }) => total > 0) ? words.healthy : words.noCalls;
  }
  const { failure } = last;
  const [from, to] = [nameOf(view, last.from), nameOf(view, last.to)];
  let cause = first === last ? words.causes.unreachable(to) : words.causes.cannotReach(from, to);
  if (last.state === "affected") cause = words.causes.loop(from, to);
  else if (typeof failure === "number") cause = words.causes.status(to, failure);
  else if (failure === "timeout") cause = words.causes.slow(to);
  else if (failure === "no-dns") cause = words.causes.noDns(from);
  return first.from === "users" ? words.usersFail(cause) : words.callerFails(nameOf(view, first.from), cause);
}

/** Describes the state of the target's pods if it is relevant to the failure. Otherwise returns "". */
function targetStateOf(view: TrafficGraph, { to, failure }: TrafficEdge, state: ClusterState): string {
  const words = trafficMessages();
  const node = view.nodes.find(({ id }) => id === to);
  if (node === undefined || node.role === "address" || failure === "no-dns") return "";
  const name = nameOf(view, to);
  const pods = (node.selects ?? [to]).flatMap((id) => podsOfWorkload(state, id));
  const stranded = pods.find((pod) => sceneOf(state)?.hosts[pod.node]?.powered === false);
  if (stranded) return words.nodeOff(stranded.shortName, stranded.node);
  const ready = pods.filter(({ believedReady }) => believedReady).length;
  return pods.length === 0 ? words.hasNoPods(name) : words.readyPods(name, ready, pods.length);
}

export function Headline({ view }: { readonly view: TrafficGraph }): ReactNode {
  const words = trafficMessages();
  const cause = view.failureChain.at(-1);
  const detail = useCluster((state) => (cause ? targetStateOf(view, cause, state) : ""));
  return (
    <div className="traffic-headline" data-failing={cause && true}>
      <output>{headlineOf(view)}</output>
      <p {...(!cause && OMIT_FROM_PICTURES)}>
        {cause ? detail : view.edges.length > 0 ? words.hint : words.scope}
      </p>
      {cause?.request && (
        <Button onClick={() => followEdge(cause)}>
          {words.follow(nameOf(view, cause.from), nameOf(view, cause.to))}
        </Button>
      )}
    </div>
  );
}
