/** A process on a machine card: its name, its state and, on large screens, its statistics. */
import { memo, use } from "react";
import type { ReactNode } from "react";
import type { EtcdView, HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../core/components/component-icon";
import { Crown } from "../../../core/components/glyphs";
import { text } from "../../../../i18n/text";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { CLOUD_NAME_WIDTH, NODE_PARTS, textSizeOf, type CardPlan } from "../layout/card-plans";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { EmptySlot, keepFocus } from "./empty-slot";
import { MastersContext } from "../etcd/masters-context";
import { MemberValue, MemberRole } from "../etcd/member";
import {
  isStopped,
  processDisplayName,
  processAttributes,
  processStateText,
  transitionText,
  summaryAttributes,
} from "./process-attributes";
import { useSelected, useTruth } from "../../shared/use-scene";

/** Minimum widths for a component's icon, and for large text. A component that can lead also needs its crown. */
const WIDTH = { master: { icon: 116, large: 158 }, node: { icon: 106, large: 136 } };
const MAX_ONE_LINE_HEIGHT = 40;
/** Minimum width for an etcd member's role as a word, and with its icon and its copy. */
const MEMBER_WIDTH = { role: 130, icon: 270 };
/** The widths of a member's name with its role, and of a letter of its value, in em. */
const COPY = { offset: 9.2, letter: 0.53 };
/** Minimum width for a state beside the name. In a narrower box, "starting" and "stopping" replace the name. */
const STATE_WIDTH = 190;
/** Minimum width for naming the component that this one waits for. */
const PREREQUISITE_WIDTH = 280;

function etcdStatusText({ role, term, commit, appended }: EtcdView): string {
  const { leader, member, commit: committed } = text.stage;
  return `${role === "leader" ? leader(term) : member(role, term)} · ${committed(commit, appended)}`;
}

/** The API server's name is upright in a narrower box, and has a third line in a higher one. */
const HUB = { width: 40, threeLines: 62 };
/** In a narrower box, the crown lies on the upper edge. */
const CROWN_WIDTH = 98;

type Fit = "large" | "small" | "bare" | "narrow" | "hub" | "upright";

/** A box that flows in a row has no width, and is styled by that row. */
function fitOf(name: string, width: number | undefined): Fit | undefined {
  if (width === undefined) return undefined;
  if (name === "kube-apiserver") return width < HUB.width ? "upright" : "hub";
  const { icon, large } = WIDTH[NODE_PARTS.some((part) => part === name) ? "node" : "master"];
  return width >= large ? "large" : width >= icon ? "small" : width >= CROWN_WIDTH ? "bare" : "narrow";
}

interface ProcessBoxProps {
  readonly process: ProcessView;
  /** Undefined when the box flows in a row. */
  readonly rect: Rect | undefined;
  readonly form: CardPlan["form"];
  readonly etcd?: EtcdView | undefined;
  readonly learner?: HostView["learner"];
  /** The box stands for all instances of the component, so it shows no leader and no metrics. */
  readonly isSummary?: boolean;
  /** The box keeps its hooks, but the notice of its machine takes its place. */
  readonly hidden?: boolean;
  readonly children?: ReactNode;
}

export const ProcessBox = memo(function ProcessBox({
  process,
  rect,
  form,
  etcd,
  learner,
  isSummary,
  hidden,
  children,
}: ProcessBoxProps): ReactNode {
  const dead = useTruth() && isStopped(process);
  const selected = useSelected("process", process.id);
  const { w = 0, h = 0 } = rect ?? {};
  const member = dead || process.stopping ? undefined : etcd;
  const fit = form === "signs" ? undefined : fitOf(process.name, rect?.w);
  const hasFigures = form === "figures" && h > MAX_ONE_LINE_HEIGHT;
  const transition = (dead || process.alive) && !learner && !hasFigures ? transitionText(process) : "";
  const isNarrow = rect !== undefined && (fit === "hub" ? h < HUB.threeLines : w < STATE_WIDTH);
  // All components of a joining master are starting, and its card says so.
  const isJoining = useCluster((state) => sceneOf(state)?.hosts[process.host]?.operation === "add");
  const isEtcd = process.name === "etcd" && rect !== undefined;
  const state = use(MastersContext)?.members.find(({ host }) => isEtcd && host === process.host);
  const hasRole = state && !isSummary && !transition && form !== "signs" && w >= MEMBER_WIDTH.role;
  const leads = !hasRole && !isSummary && !dead && !transition && process.role === "leading";
  const isSlot = dead && process.stopped === true;
  const fitsLongName = !isSlot && process.name === "cloud-controller-manager" && w >= CLOUD_NAME_WIDTH;
  const name = fitsLongName && !transition ? text.stage.cloudController : processDisplayName(process.name);
  const figures = member ? etcdStatusText(member) : processStateText(process, dead);
  const box = (
    <button
      ref={keepFocus}
      type="button"
      style={rect && !isSlot ? styleOf(rect) : undefined}
      hidden={hidden}
      data-fit={fit}
      data-etcd-member={state?.host}
      data-etcd-role={state?.role}
      data-low={fit === "hub" && h < HUB.threeLines ? "" : undefined}
      {...processAttributes(process, dead, selected)}
      {...(isSummary && summaryAttributes(process, dead))}
    >
      <span className={transition && !rect ? "named flex-wrap" : "named"}>
        {(!hasRole || w >= MEMBER_WIDTH.icon) && <ComponentIcon name={process.name} />}
        {form !== "signs" && <span className="label">{(isNarrow && !isJoining && transition) || name}</span>}
        {leads && (
          <span className="lead" title="">
            <Crown size={15} />
          </span>
        )}
        {hasRole && <MemberRole member={state} learner={learner} />}
        {learner && !hasRole && <em>{learner.percent} %</em>}
        {isEtcd && form !== "signs" && !isSlot && !transition && (
          <MemberValue host={process.host} letters={(w / textSizeOf(form) - COPY.offset) / COPY.letter} />
        )}
        {!isSlot && children}
        {transition && !isNarrow && <em className="not-italic">{transition}</em>}
        {dead && !learner && process.waitsFor && !hasFigures && rect && !isNarrow && (
          <em>{w < PREREQUISITE_WIDTH ? text.stage.waits : figures}</em>
        )}
      </span>
      {hasFigures && !isSlot && (
        <span className="figures">
          {figures.split(/(?= · )/).map((part) => (
            <span key={part}>{part}</span>
          ))}
        </span>
      )}
    </button>
  );
  return isSlot && !hidden ? (
    <EmptySlot process={process} rect={rect}>
      {box}
    </EmptySlot>
  ) : (
    box
  );
});
