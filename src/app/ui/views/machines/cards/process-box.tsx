/** A process on a machine card: its name and its state. */
import { memo, use } from "react";
import type { ReactNode } from "react";
import type { HostView, ProcessView } from "../../../../worker/protocol/protocol";
import { ComponentIcon } from "../../../core/components/component-icon";
import { Crown } from "../../../core/components/glyphs";
import { text } from "../../../../i18n/text";
import { sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { textScaleOf, textSizeOf, type CardPlan } from "../layout/card-plans";
import { styleOf, type Rect, type Size } from "../../shared/kit/geometry";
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

/** For the smallest text: the widths of an icon, of the longest usual name, and of the cloud controller's full name. */
const WIDTH = { icon: 21, name: 86, cloudName: 114 };
/** The minimum heights of an etcd member for two and for three lines, in em. */
const MEMBER_HEIGHT = { twoLines: 2.5, threeLines: 3.5 };
/** In one line: the minimum width for a role, and the widths of the name with a role and of a letter (em). */
const MEMBER_LINE = { role: 130, offset: 8, letter: 0.48 };
/** Minimum width for a state beside the name. In a narrower box, "starting" and "stopping" replace the name. */
const STATE_WIDTH = 190;
/** Minimum width for naming the component that this one waits for. */
const PREREQUISITE_WIDTH = 280;
/** The API server's name is upright in a narrower box, and has a third line in a higher one. */
const HUB = { width: 40, threeLines: 62 };

type Fit = "icon" | "name" | "bare" | "hub" | "upright" | "member";

function fitOf(name: string, form: CardPlan["form"], { w, h }: Size): Fit {
  if (name === "etcd" && h >= MEMBER_HEIGHT.twoLines * textSizeOf(form)) return "member";
  if (form === "signs") return "icon";
  if (name === "kube-apiserver") return w < HUB.width ? "upright" : "hub";
  return w / textScaleOf(form) >= WIDTH.name + WIDTH.icon ? "name" : "bare";
}

interface ProcessBoxProps {
  readonly process: ProcessView;
  /** Undefined when the box flows in a row. */
  readonly rect: Rect | undefined;
  readonly form: CardPlan["form"];
  readonly learner?: HostView["learner"];
  /** The box stands for all instances of the component, so it shows no leader. */
  readonly isSummary?: boolean;
  /** The box keeps its hooks, but the notice of its machine takes its place. */
  readonly hidden?: boolean;
  readonly children?: ReactNode;
}

export const ProcessBox = memo(function ProcessBox({
  process,
  rect,
  form,
  learner,
  isSummary,
  hidden,
  children,
}: ProcessBoxProps): ReactNode {
  const dead = useTruth() && isStopped(process);
  const selected = useSelected("process", process.id);
  const { w = 0, h = 0 } = rect ?? {};
  const fit = rect && fitOf(process.name, form, rect);
  const transition = (dead || process.alive) && !learner ? transitionText(process) : "";
  const isNarrow =
    rect !== undefined && (fit === "hub" ? h < HUB.threeLines : fit !== "member" && w < STATE_WIDTH);
  // All components of a joining master are starting, and its card says so.
  const isJoining = useCluster((state) => sceneOf(state)?.hosts[process.host]?.operation === "add");
  const isEtcd = process.name === "etcd" && rect !== undefined;
  const state = use(MastersContext)?.members.find(({ host }) => isEtcd && host === process.host);
  const size = textSizeOf(form);
  const fitsRole =
    fit === "member" ? h >= MEMBER_HEIGHT.threeLines * size : fit !== "icon" && w >= MEMBER_LINE.role;
  const hasRole = state && !isSummary && !transition && fitsRole;
  // On the map, the name of a leading component is its sign, since the others are icons.
  const hasCrown =
    (isEtcd || !rect) && !hasRole && !isSummary && !dead && !transition && process.role === "leading";
  const isSlot = dead && process.stopped === true;
  const spare = w / textScaleOf(form) - WIDTH.cloudName;
  const hasLongName = !isSlot && !transition && process.name === "cloud-controller-manager" && spare >= 0;
  const name = hasLongName ? text.stage.cloudController : processDisplayName(process.name);
  const letters = (w / size - (fit === "member" ? 0 : MEMBER_LINE.offset)) / MEMBER_LINE.letter;
  // The icons of a master's clients go together, once the longest name would leave no room for its own.
  const isCrowded = process.role === "leading" && !isEtcd && rect && spare >= 0 && spare < WIDTH.icon;
  const box = (
    <button
      ref={keepFocus}
      type="button"
      style={rect && !isSlot ? styleOf(rect) : undefined}
      hidden={hidden}
      data-fit={isCrowded && fit === "name" ? "bare" : fit}
      data-etcd-member={state?.host}
      data-etcd-role={state?.role}
      data-low={fit === "hub" && h < HUB.threeLines ? "" : undefined}
      {...processAttributes(process, dead, selected)}
      {...(isSummary && summaryAttributes(process, dead))}
    >
      <span className={transition && !rect ? "named flex-wrap" : "named"}>
        <span className="part-name">
          <ComponentIcon name={process.name} />
          {fit !== "icon" && <span className="label">{(isNarrow && !isJoining && transition) || name}</span>}
          {hasCrown && (
            <span className="lead" title="">
              <Crown size={15} />
            </span>
          )}
        </span>
        {hasRole && <MemberRole member={state} learner={learner} />}
        {learner && !hasRole && <em>{learner.percent} %</em>}
        {isEtcd && fit !== "icon" && !isSlot && !transition && !(learner && !hasRole) && (
          <MemberValue host={process.host} letters={letters} />
        )}
        {!isSlot && children}
        {transition && !isNarrow && <em>{transition}</em>}
        {dead && !learner && process.waitsFor && rect && !isNarrow && (
          <em>{w < PREREQUISITE_WIDTH ? text.stage.waits : processStateText(process, dead)}</em>
        )}
      </span>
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
