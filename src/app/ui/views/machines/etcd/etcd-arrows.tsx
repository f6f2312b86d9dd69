/** Draws the votes of an election, and where the user's write waits without a quorum. */
import { use, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { text } from "../../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { Arrow, Arrows } from "../../shared/kit/arrow";
import { centreY, line, right, type Point } from "../../shared/kit/geometry";
import type { Transfer } from "../../shared/masters/model";
import { podsOn } from "../../shared/use-scene";
import { textSizeOf } from "../layout/card-plans";
import { etcdLane } from "../layout/lanes";
import { cornersOf } from "../wires/causal-path";
import { createRouter, type StageGeometry } from "../wires/routes";
import { BEND_RADIUS } from "../wires/wire-paths";
import { MastersContext } from "./masters-context";
import type { BlockedRequest } from "./masters-state";

interface OnMap {
  readonly layout: StageGeometry;
}

/** The distance of a vote from etcd's wire. Votes for a member in the middle arrive on their own sides. */
const VOTE_OFFSET = 7;

/** A vote runs along etcd's wire, and has its label above the sender's member. */
function Vote({ layout, kind, from, to, state }: OnMap & Transfer): ReactNode {
  const [start, , , end] = etcdLane(layout, from, to);
  if (!start || !end || start[0] === end[0]) return null;
  const size = textSizeOf(layout.detail);
  const side = Math.sign(start[0] - end[0]) * VOTE_OFFSET;
  const hasLabel = kind === "vote" && start[1] - layout.rows.masters.y >= 2 * size;
  return (
    <Arrow
      points={line(start, layout.busY.etcd, end[0] + side, end[1])}
      radius={BEND_RADIUS / size}
      meaning="request"
      state={state === "lost" ? "failed" : kind === "vote" ? "current" : "ahead"}
      data-etcd-message={kind}
      label={
        hasLabel
          ? { at: [start[0] - VOTE_OFFSET, start[1] - 0.7 * size], text: text.masters.vote, anchor: "end" }
          : undefined
      }
    />
  );
}

/** The request gets as far as an API server, which cannot store it. Until it has one, that holds for each. */
function BlockedWrite({ layout, request }: OnMap & { readonly request: BlockedRequest }): ReactNode {
  const { server, state } = request;
  const running = useCluster(
    useShallow((cluster) =>
      listsOf(cluster).masters.filter((id) =>
        sceneOf(cluster)?.hosts[id]?.processes.some(({ name, alive }) => name === "kube-apiserver" && alive),
      ),
    ),
  );
  const servers = server ? [server] : state === "pending" ? running : [];
  const action = useCluster(({ clock }) => clock.marks.findLast(({ done }) => done === request.action)?.deed);
  const [you, balancer] = [layout.hosts.get("workstation"), layout.hosts.get("load-balancer")];
  if (!you || !balancer) return null;
  const route = createRouter(layout, podsOn);
  const points = (from: string, to: string): Point[] => cornersOf(route(from, to, []));
  const toBalancer: Point[] = [
    [right(you), centreY(you)],
    [balancer.x, centreY(you)],
  ];
  const toServer = (id: string): Point[] => [
    [layout.hub[0], balancer.y],
    ...points("workstation/kubectl", `${id}/kube-apiserver`).filter(([, y]) => y < balancer.y),
  ];
  const size = textSizeOf(layout.detail);
  const { waitingWrite } = text.stage;
  const result = state === "pending" ? waitingWrite.pending : text.masters.results[state];
  const isNamed = action?.key === "scale" && balancer.x - right(you) > 13 * size;
  return (
    <>
      <Arrows em={size} className="beat-path">
        <Arrow points={toBalancer} meaning="request" state={servers.length > 0 ? "current" : "failed"} />
        {servers.map((id) => (
          <g key={id}>
            {servers.length === 1 && <Arrow points={toServer(id)} meaning="request" state="current" />}
            <Arrow
              points={points(`${id}/kube-apiserver`, `${id}/etcd`)}
              meaning="request"
              state="failed"
              data-etcd-message="write"
            />
          </g>
        ))}
      </Arrows>
      <p
        className="blocked-write"
        data-write-state={state}
        style={{ left: right(you) + 6, top: centreY(you) }}
      >
        {isNamed && `${waitingWrite.scale(action.values.replicas)} `}
        <b>{result}</b>
      </p>
    </>
  );
}

export function EtcdArrows({ layout }: OnMap): ReactNode {
  const { votes = [], blocked } = use(MastersContext) ?? {};
  return (
    <>
      {votes.length > 0 && (
        <Arrows em={textSizeOf(layout.detail)} className="beat-path">
          {votes.map((vote) => (
            <Vote key={`${vote.from} ${vote.to}`} layout={layout} {...vote} />
          ))}
        </Arrows>
      )}
      {blocked && <BlockedWrite layout={layout} request={blocked} />}
    </>
  );
}
