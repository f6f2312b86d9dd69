/** Says why the actor acts, in a bubble. While no token travels, what it wrote stands beside that. */
import type { ReactNode } from "react";
import type { ActorReason, Flight, Leg } from "../../../../../shared/contracts/flights";
import { firstPart } from "../../../../../shared/text/path";
import { calculationText } from "../../../../i18n/calculation";
import { withShortNames } from "../../../../i18n/short-names";
import { text } from "../../../../i18n/text";
import { listsOf, useCluster } from "../../../core/scene/cluster-store";
import { onCard, rect, right, styleOf, type Rect } from "../../shared/kit/geometry";
import { TokenFace } from "../../shared/kit/token";
import { textScaleOf } from "../layout/card-plans";
import type { StageGeometry } from "../wires/routes";

export function reasonText(reason: ActorReason): string {
  const words = text.tokens.reasons;
  if (reason.key === "autoscaler") return calculationText(reason, text.tokens.calculation);
  if ("have" in reason) return words[reason.key](reason.want, reason.have);
  if ("want" in reason) return words[reason.key](reason.want, reason.before);
  if ("node" in reason) return words[reason.key](reason.node);
  return "seconds" in reason ? words[reason.key](reason.seconds) : words[reason.key];
}

/** For the smallest text: the least size of a place on a card, and its distance from the boxes in the middle band. */
const PLACE = { w: 140, h: 18, gap: 6 };

/** The width of a master's name and power button. */
const NAME_WIDTH = 140;

/** Beside a master's name, or beside containerd's label. Undefined if something else is there. */
function placeOnCard({ hosts, plans, pods, detail }: StageGeometry, actor: string): Rect | undefined {
  const host = firstPart(actor);
  const [card, plan] = [hosts.get(host), plans.get(host)];
  if (!card || !plan || plan.notice) return undefined;
  const { runtime, countdown, head, tray, parts } = plan;
  const top = Math.min(...Array.from(parts.values(), ({ y }) => y));
  const isHeadFree = !tray && !pods.get(host)?.size;
  const besideName = isHeadFree ? rect(NAME_WIDTH, 2, head.w - NAME_WIDTH, top - 3) : undefined;
  const free = runtime ? (actor.endsWith("/kubelet") ? countdown : undefined) : besideName;
  return free && free.w >= PLACE.w * textScaleOf(detail) && free.h >= PLACE.h
    ? onCard(card, free)
    : undefined;
}

/** Beside the load balancer: on the user's wire, or else on the right, unless pods wait there. */
function placeInBand({ hosts, rows }: StageGeometry, isLeft: boolean): Rect | undefined {
  const [you, balancer, cloud] = ["workstation", "load-balancer", "cloud"].map((id) => hosts.get(id));
  if (!you || !balancer) return undefined;
  const x = right(isLeft ? you : balancer) + PLACE.gap;
  return { ...balancer, x, w: (isLeft ? balancer.x : (cloud?.x ?? right(rows.workers))) - PLACE.gap - x };
}

interface ActorNoteProps {
  readonly layout: StageGeometry;
  readonly reason: Flight["reason"];
  readonly write: Leg | undefined;
}

export function ActorNote({ layout, reason, write }: ActorNoteProps): ReactNode {
  const hasWaiting = useCluster((state) => (listsOf(state).podsOf[""]?.length ?? 0) > 0);
  const config = useCluster((state) => state.config);
  const actor = reason?.actor ?? write?.from ?? "";
  const own = placeOnCard(layout, actor);
  const place = own ?? placeInBand(layout, hasWaiting || firstPart(actor) === "workstation");
  if (!place || actor === "") return null;
  return (
    <div className="actor-note" data-on-card={own && ""} style={styleOf(place)} aria-hidden>
      {reason && <p data-reason={reason.key}>{withShortNames(config)(reasonText(reason))}</p>}
      {write && <TokenFace leg={write} />}
    </div>
  );
}
