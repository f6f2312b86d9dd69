/** etcd as a table of records. */
import type { ReactNode } from "react";
import type { RecordView } from "../../../../scene/loops/types";
import { loopsMessages } from "../../../i18n/loops";
import { text } from "../../../i18n/text";
import { ComponentIcon } from "../../core/components/component-icon";
import { styleVars } from "../../core/components/style-vars";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityMark } from "../../core/navigation/entity-mark";
import { useSlide } from "../../core/session/slide";
import { isStopped, transitionText } from "../machines/cards/process-attributes";
import { Card, Value } from "../shared/kit/card";
import type { Change } from "../shared/kit/changes";
import { styleOf } from "../shared/kit/geometry";
import { Version } from "../shared/kit/pod";
import { Name } from "../shared/kit/text";
import { useTruth } from "../shared/use-scene";
import { recordChange, type Comparison, type Marks } from "./changes";
import { hasPart, MANAGER, type LoopsLayout } from "./layout";
import { useNewPart } from "./new-part";
import type { RecordRow } from "./record-rows";
import {
  columnsOf,
  currentVersionOf,
  isSlice,
  keyOf,
  recordLabel,
  valueText,
  type Part,
} from "./record-text";
import { changedAt, type Step } from "./step";
import { useInstance, useSelectedMark } from "./use-instance";
import { RECENT } from "./query";

const lacksNode = ({ kind, spec: { value } }: RecordView): boolean =>
  kind === "Pod" && value.key === "text" && value.text === "";

interface RowProps extends RecordRow {
  readonly isWritten: boolean;
  readonly isNamed: boolean;
  readonly change: Change | undefined;
  readonly isChanged: (part: Part) => boolean;
  /** Follows the name. */
  readonly children: ReactNode;
}

function Row({ record, box, isWritten, isNamed, change, isChanged, children }: RowProps): ReactNode {
  const { id, health } = record;
  const isGone = change === "gone";
  const entity = isGone ? "" : record.entity;
  const isSelected = useSelectedMark() === entity && entity !== "";
  const { title, name } = keyOf(record);
  const label = isGone ? `${record.kind} ${name}: ${text.pod.deleted}` : recordLabel(record);
  const spans = isSlice(record);
  const parts: readonly Part[] = spans ? ["status"] : ["spec", "status"];
  return (
    <Card
      as={entity === "" ? "div" : "button"}
      className="loops-record"
      style={styleOf(box)}
      role={entity === "" ? "img" : undefined}
      isActing={isWritten}
      isSelected={isSelected}
      change={change}
      {...(!isGone && { "data-record": id, "data-record-health": health })}
      data-entity={entity || undefined}
      data-lit={isNamed || undefined}
      data-spans={spans || undefined}
      aria-label={label}
      title={label}
    >
      <span className="loops-key">
        <small>{title}</small> <Name name={name} />
        {children}
      </span>
      {parts.map((part) => {
        const isUnmet = !isGone && health !== "ok" && (part === "status" || lacksNode(record));
        return (
          <span key={part} data-part={isSlice(record) ? "endpoints" : part} data-unmet={isUnmet || undefined}>
            <Value isChanged={!change && isChanged(part)}>
              {isGone && part === "status" ? text.pod.deleted : valueText(record, part)}
            </Value>
          </span>
        );
      })}
    </Card>
  );
}

interface EtcdProps {
  readonly comparison: Comparison;
  readonly marks: Marks;
  readonly records: readonly RecordView[];
  readonly layout: LoopsLayout;
  readonly rows: readonly RecordRow[];
  readonly step: Step | undefined;
  /** The ids that the caption names. */
  readonly subjects: readonly string[];
}

/** Outside a slide, the field that changed last is marked for a moment, or while its write is narrated. */
function isFieldChanged(
  { comparison: { view, before }, marks, step }: EtcdProps,
  record: RecordView,
  part: Part,
): boolean {
  if (before) return marks.fields.some((field) => field.record.id === record.id && field.part === part);
  const isRecent = step?.isStored ? step.written.includes(record.id) : view.time - changedAt(record) < RECENT;
  return isRecent && record[part].changedAt === changedAt(record);
}

export function EtcdTable(props: EtcdProps): ReactNode {
  const { comparison, marks, records, layout, rows, step, subjects } = props;
  const words = loopsMessages();
  const newPart = useNewPart("etcd");
  const member = useInstance("etcd");
  const mark = member && entityMark("process", member.id);
  const isSelected = useSelectedMark() === mark;
  const isDown = useTruth() && (!member || isStopped(member));
  const lacksQuorum = useCluster((state) => sceneOf(state)?.health.writes === "no-quorum");
  // The first step of a slide has changed nothing.
  const isLive = useSlide(({ slide }) => !slide || slide.isInterrupted);
  const hidden = records.length - rows.length;
  const font = layout.font * layout.recordScale;
  const rowHeight = layout.variant === "slide" ? layout.etcdHead.h / font : 0;
  const { mode, key, spec, hasVersions } = columnsOf(records, layout.etcd.w / font, rowHeight);
  const failure = isDown ? words.states.stopped : lacksQuorum && words.noQuorum;
  const current = currentVersionOf(comparison.view);
  // A pod that waits or fails may be on no worker.
  const isNamed = ({ kind, health, about }: RecordView): boolean =>
    !step?.written.length && kind === "Pod" && health !== "ok" && about.some((id) => subjects.includes(id));
  const changeOf = (record: RecordView): Change | undefined => {
    const change = recordChange(record, comparison);
    return change === "new" && record.kind === "Pod" && marks.isBusy ? undefined : change;
  };
  return (
    <section
      className="contents"
      aria-label={newPart ? `etcd. ${words.newPart}` : "etcd"}
      data-columns={mode}
      style={{ ...styleVars({ "--key": `${key}em`, "--spec": `${spec}em` }), fontSize: font }}
    >
      <Card
        className="loops-placeholder"
        style={styleOf(layout.etcd)}
        isSelected={isSelected}
        isFailing={Boolean(failure)}
        {...newPart}
        data-entity={mark}
      >
        {records.length === 0 && words.noRecords}
      </Card>
      <Card
        as="button"
        className="loops-record"
        style={styleOf(layout.etcdHead)}
        data-entity={mark}
        data-lit={step?.at === "etcd" || undefined}
      >
        <span className="loops-key">
          <b className="loops-title">
            <ComponentIcon name="etcd" /> etcd
          </b>{" "}
          {transitionText(member) ||
            (failure ? (
              <b className="text-bad">{failure}</b>
            ) : (
              hidden > 0 && <small>{words.more(hidden)}</small>
            ))}
        </span>
        <small className="font-semibold" data-part="spec">
          spec
        </small>
        <small className="font-semibold" data-part="status">
          status
        </small>
      </Card>
      {rows.map(({ record, box }) => (
        <Row
          key={record.id}
          record={record}
          box={box}
          isWritten={step?.written.includes(record.id) ?? false}
          isNamed={isNamed(record)}
          change={changeOf(record)}
          isChanged={(part) =>
            (isLive || comparison.before !== undefined) && isFieldChanged(props, record, part)
          }
        >
          {hasVersions && hasPart(layout, MANAGER) && record.imageVersion && (
            <Version version={record.imageVersion} isCurrent={record.imageVersion === current} />
          )}
        </Row>
      ))}
    </section>
  );
}
