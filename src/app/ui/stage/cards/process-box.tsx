/** A process on a machine card: its name, its state and, on large screens, its statistics. */
import { GraduationCap } from "lucide-react";
import { memo } from "react";
import type { ReactNode } from "react";
import type { EtcdView, HostView, ProcessView } from "../../../worker/protocol/protocol";
import { ComponentIcon } from "../../components/component-icon";
import { Crown } from "../../components/glyphs";
import { text } from "../../../i18n/text";
import { CLOUD_NAME_WIDTH, type CardPlan } from "../layout/card-plans";
import { styleOf, type Rect } from "../layout/geometry";
import { EmptySlot, keepFocus } from "./empty-slot";
import { isStopped, processDisplayName, processAttributes, processStateText } from "./process-attributes";
import { useSelected, useTruth } from "../use-scene";

/** Widths of one etcd log entry with its gap, and of the name plus the crown. */
const LOG_ENTRY_WIDTH = 16;
const LABEL_WIDTH = 76;
const LEARNER_LABEL_WIDTH = 60;
/** Minimum width for a state beside the name. */
const STATE_WIDTH = 190;
/** Minimum width for naming the component that this one waits for. */
const PREREQUISITE_WIDTH = 280;

function etcdStatusText({ role, term, commit, appended }: EtcdView): string {
  const { leader, member, commit: committed } = text.stage;
  return `${role === "leader" ? leader(term) : member(role, term)} · ${committed(commit, appended)}`;
}

interface ProcessBoxProps {
  readonly process: ProcessView;
  /** Undefined when the box flows in a row. */
  readonly rect: Rect | undefined;
  readonly form: CardPlan["form"];
  readonly etcd?: EtcdView | undefined;
  readonly learner?: HostView["learner"];
  readonly children?: ReactNode;
}

export const ProcessBox = memo(function ProcessBox({
  process,
  rect,
  form,
  etcd,
  learner,
  children,
}: ProcessBoxProps): ReactNode {
  const dead = useTruth() && isStopped(process);
  const selected = useSelected("process", process.id);
  const { w = 0, h = 0 } = rect ?? {};
  const member = dead ? undefined : etcd;
  const entries = Math.floor((w - LABEL_WIDTH - (learner ? LEARNER_LABEL_WIDTH : 0)) / LOG_ENTRY_WIDTH);
  const showsCandidate = member?.role.endsWith("candidate") === true && entries > 6;
  const isSlot = dead && process.stopped === true;
  const fitsLongName = !isSlot && process.name === "cloud-controller-manager" && w >= CLOUD_NAME_WIDTH;
  const figures = member ? etcdStatusText(member) : processStateText(process, dead);
  const box = (
    <button
      ref={keepFocus}
      type="button"
      style={rect && !isSlot ? styleOf(rect) : undefined}
      {...processAttributes(process, dead, selected)}
    >
      <span className="named">
        {form === "signs" ? (
          <ComponentIcon name={process.name} />
        ) : (
          <span className={fitsLongName ? "text-[16px]" : undefined}>
            {fitsLongName ? text.stage.cloudController : processDisplayName(process.name)}
          </span>
        )}
        {showsCandidate && <em>{text.phone.etcd.candidate}</em>}
        {learner && w >= 2 * LEARNER_LABEL_WIDTH && <em>{text.masters.learner}</em>}
        {learner && entries > 0 && (
          <span className="log" aria-hidden>
            {Array.from({ length: entries }, (_, at) => (
              <i key={at} className={100 * at < learner.percent * entries ? undefined : "missing"} />
            ))}
          </span>
        )}
        {member && !learner && entries > 0 && !showsCandidate && (
          <span className="log" title="" aria-hidden>
            {member.log.slice(-entries).map(({ index, committed }) => (
              <i key={index} className={committed ? undefined : "loose"} />
            ))}
          </span>
        )}
        {!isSlot && children}
        {dead && !learner && process.starting && h <= 40 && w >= STATE_WIDTH && (
          <em>{process.waitsFor && w < PREREQUISITE_WIDTH ? text.stage.waits : figures}</em>
        )}
      </span>
      {h > 40 && !isSlot && (
        <span className="figures">
          {figures.split(/(?= · )/).map((part) => (
            <span key={part}>{part}</span>
          ))}
        </span>
      )}
      {learner && (
        <span className="lead" data-learner={learner.percent} title={text.masters.copied(learner.percent)}>
          <GraduationCap size={17} aria-hidden />
        </span>
      )}
      {!dead && process.role === "leading" && (
        <span className="lead" title="">
          <Crown size={17} />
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
