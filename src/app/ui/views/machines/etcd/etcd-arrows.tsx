/** Draws the votes of an election, and where the user's write waits without a quorum. */
import { use, useState, type ReactNode } from "react";
import type { TokenLabel } from "../../../../../shared/contracts/flights";
import { text } from "../../../../i18n/text";
import { useReducedMotion } from "../../../core/hooks/use-media";
import { playbackOf, useCluster } from "../../../core/scene/cluster-store";
import { useFlight } from "../../../core/scene/flight";
import { Arrow, Arrows } from "../../shared/kit/arrow";
import { bottom, centreY, line, right, type Point } from "../../shared/kit/geometry";
import { Token, tokenText } from "../../shared/kit/token";
import type { Transfer } from "../../shared/masters/model";
import { podsOn } from "../../shared/use-scene";
import { textSizeOf } from "../layout/card-plans";
import { cardOf, etcdLane } from "../layout/lanes";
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
  // A lost message stays on the wire, beside which a failed machine has its status.
  const side = state === "lost" ? 0 : Math.sign(start[0] - end[0]) * VOTE_OFFSET;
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

const KUBECTL = "workstation/kubectl";

interface WaitingTokenProps extends Pick<BlockedRequest, "state"> {
  /** The line from the user, which ends where the token stays. */
  readonly points: readonly Point[];
  /** The API server, if it is known. */
  readonly to: string | undefined;
  readonly label: TokenLabel | undefined;
}

const TRAVEL_MS = 1100;

/** Travels during playback, once its API server is known. Give it a new key for each write. */
function WaitingToken({ points, to, label, state }: WaitingTokenProps): ReactNode {
  const isPlaying = useCluster((cluster) => playbackOf(cluster).playing);
  const canTravel = !useReducedMotion() && !document.body.inert && isPlaying && state === "pending";
  const [hasArrived, setArrived] = useState(!canTravel);
  if (!canTravel && !hasArrived) setArrived(true);
  const travels = !hasArrived && to !== undefined;
  const [left, top] = points.at(-1) ?? [];
  return (
    <div className="text-(length:--text)">
      {travels && (
        <Token
          leg={{ kind: "write", from: KUBECTL, to, ...(label && { label }) }}
          points={points}
          ms={TRAVEL_MS}
          onArrival={() => setArrived(true)}
        />
      )}
      <p
        className={travels ? "token blocked-write invisible" : "token blocked-write"}
        data-write-state={state}
        data-lost={state !== "pending" || undefined}
        style={{ left, top }}
      >
        {label && `${tokenText(label)} · `}
        <b>{state === "pending" ? text.stage.waitingWrite : text.masters.results[state]}</b>
      </p>
    </div>
  );
}

/** The request stays at the API server that has received it, which cannot store it, or else at the load balancer. */
function BlockedWrite({ layout, request }: OnMap & { readonly request: BlockedRequest }): ReactNode {
  const { server, state } = request;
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
    ...points(KUBECTL, `${id}/kube-apiserver`).filter(([, y]) => y < balancer.y),
  ];
  const size = textSizeOf(layout.detail);
  const card = server === undefined ? undefined : layout.hosts.get(cardOf(layout, server));
  const to = server === undefined ? undefined : `${server}/kube-apiserver`;
  const toCard = to === undefined ? [] : points(KUBECTL, to);
  const [port] = toCard.at(-1) ?? [];
  // It stays on the API server's line, at the edge of the card, where it covers no name.
  const way: Point[] =
    card && port !== undefined
      ? [...toCard.filter(([, y]) => y > bottom(card)), [port, bottom(card) + 0.15 * size]]
      : [[(right(you) + balancer.x) / 2, centreY(you)]];
  const isNamed = action?.key === "scale" && balancer.x - right(you) > 13 * size;
  const label: TokenLabel | undefined = isNamed
    ? { key: "field", field: "replicas", value: `${action.values.replicas}` }
    : undefined;
  return (
    <>
      <Arrows em={size} className="beat-path">
        <Arrow
          points={toBalancer}
          meaning="request"
          state={to || state === "pending" ? "current" : "failed"}
        />
        {server && to && (
          <>
            <Arrow points={toServer(server)} meaning="request" state="current" />
            <Arrow
              points={points(to, `${server}/etcd`)}
              meaning="request"
              state="failed"
              data-etcd-message="write"
            />
          </>
        )}
      </Arrows>
      <WaitingToken
        key={request.action}
        points={way}
        to={way.length > 1 ? to : undefined}
        label={label}
        state={state}
      />
    </>
  );
}

export function EtcdArrows({ layout }: OnMap): ReactNode {
  const { votes = [], blocked } = use(MastersContext) ?? {};
  // The arrows show the result, so they wait for the tokens.
  const isFlying = useFlight(({ position }) => position !== null);
  return (
    <>
      {votes.length > 0 && !isFlying && (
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
