/** A process on a machine card: its name, its state and, on large screens, its statistics. */
import { GraduationCap } from "lucide-react";
import { memo } from "react";
import type { ReactNode } from "react";
import { firstPart } from "../../../../../shared/text/path";
import type { EtcdView, HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../core/components/component-icon";
import { Crown } from "../../../core/components/glyphs";
import { text } from "../../../../i18n/text";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { CLOUD_NAME_WIDTH, NODE_PARTS, type CardPlan } from "../layout/card-plans";
import { styleOf, type Rect } from "../../shared/kit/geometry";
import { EmptySlot, keepFocus } from "./empty-slot";
import { EtcdLog } from "./etcd-log";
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
const LEARNER_LABEL_WIDTH = 140;
/** Minimum width for the name of etcd's newest entry. */
const NEWEST_WIDTH = 220;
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
  readonly children?: ReactNode;
}

export const ProcessBox = memo(function ProcessBox({
  process,
  rect,
  form,
  etcd,
  learner,
  isSummary,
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
  const showsCandidate = member?.role.endsWith("candidate") === true && w >= STATE_WIDTH;
  const showsLog = (learner ?? member) && form !== "signs" && !showsCandidate;
  const leads = !isSummary && !dead && !transition && process.role === "leading";
  const isSlot = dead && process.stopped === true;
  const fitsLongName = !isSlot && process.name === "cloud-controller-manager" && w >= CLOUD_NAME_WIDTH;
  const name = fitsLongName && !transition ? text.stage.cloudController : processDisplayName(process.name);
  const figures = member ? etcdStatusText(member) : processStateText(process, dead);
  const box = (
    <button
      ref={keepFocus}
      type="button"
      style={rect && !isSlot ? styleOf(rect) : undefined}
      data-fit={fit}
      data-low={fit === "hub" && h < HUB.threeLines ? "" : undefined}
      {...processAttributes(process, dead, selected)}
      {...(isSummary && summaryAttributes(process, dead))}
    >
      <span className={transition && !rect ? "named flex-wrap" : "named"}>
        <ComponentIcon name={process.name} />
        {form !== "signs" && <span className="label">{(isNarrow && !isJoining && transition) || name}</span>}
        {learner && (
          <span className="lead" data-learner={learner.percent} title={text.masters.copied(learner.percent)}>
            <GraduationCap size={17} aria-hidden />
          </span>
        )}
        {/* Followers reserve the crown's width, so that all members show as many log entries. */}
        {(leads || (showsLog && !learner && !isSummary)) && (
          <span
            className={leads ? "lead" : "invisible flex-none"}
            title=""
            data-label={member && w >= STATE_WIDTH ? text.stage.leading : undefined}
          >
            <Crown size={15} />
          </span>
        )}
        {showsCandidate && <em>{text.phone.etcd.candidate}</em>}
        {learner && w >= LEARNER_LABEL_WIDTH && <em>{text.masters.learner}</em>}
        {showsLog && (
          <EtcdLog
            host={firstPart(process.id)}
            member={member}
            learner={learner}
            withName={w >= NEWEST_WIDTH}
          />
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
  return isSlot ? (
    <EmptySlot process={process} rect={rect}>
      {box}
    </EmptySlot>
  ) : (
    box
  );
});
