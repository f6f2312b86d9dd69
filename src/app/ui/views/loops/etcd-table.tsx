/** etcd as a table of records. */
import { m } from "framer-motion";
import type { ReactNode } from "react";
import type { LoopsView, RecordView } from "../../../../scene/loops/types";
import { loopsMessages } from "../../../i18n/loops";
import { ComponentIcon } from "../../core/components/component-icon";
import { styleVars } from "../../core/components/style-vars";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { entityMark } from "../../core/navigation/entity-mark";
import { isStopped, transitionText } from "../machines/cards/process-attributes";
import { styleOf } from "../shared/kit/geometry";
import { useTruth } from "../shared/use-scene";
import { ImageVersion } from "./image-version";
import type { LoopsLayout } from "./layout";
import { useNewPart } from "./new-part";
import type { RecordRow } from "./record-rows";
import {
  columnsOf,
  isSlice,
  keyOf,
  lacksExternalIp,
  recordLabel,
  splitName,
  valueText,
  type Part,
} from "./record-text";
import { changedAt, type Step } from "./step";
import { useInstance, useSelectedMark } from "./use-instance";
import { RECENT } from "./use-loops";

const lacksNode = ({ kind, spec: { value } }: RecordView): boolean =>
  kind === "Pod" && value.key === "text" && value.text === "";

interface RowProps extends RecordRow {
  readonly isWritten: boolean;
  /** Marks the field that changed last. */
  readonly isChanged: boolean;
  /** The time after the write has reached etcd (s). Without it, the changed field does not pulse. */
  readonly delay: number | undefined;
  /** Follows the name. */
  readonly children: ReactNode;
}

function Row({ record, box, isWritten, isChanged, delay, children }: RowProps): ReactNode {
  const { id, entity, health } = record;
  const isSelected = useSelectedMark() === entity && entity !== "";
  const { title, name } = keyOf(record);
  const [start, suffix] = splitName(record, name);
  const label = recordLabel(record);
  const parts: readonly Part[] = isSlice(record) || lacksExternalIp(record) ? ["status"] : ["spec", "status"];
  const Tag = entity === "" ? "div" : "button";
  return (
    <Tag
      className="loops-record"
      style={styleOf(box)}
      role={entity === "" ? "img" : undefined}
      data-record={id}
      data-entity={entity || undefined}
      data-record-health={health}
      data-acting={isWritten || undefined}
      data-selected={isSelected || undefined}
      aria-label={label}
      title={label}
    >
      <span className="loops-key">
        <span>{title}</span>{" "}
        <code>
          <span>{start}</span>
          {suffix}
        </code>
        {children}
      </span>
      {parts.map((part) => {
        const field = record[part];
        const isNew = isChanged && field.changedAt === changedAt(record);
        const isUnmet = health !== "ok" && (part === "status" || lacksNode(record));
        return (
          <span
            key={part}
            data-part={isSlice(record) ? "endpoints" : part}
            data-changed={isNew || undefined}
            data-unmet={isUnmet || undefined}
          >
            <m.span
              key={`${isNew && field.changedAt} ${isWritten}`}
              animate={isNew && delay !== undefined ? { scale: [1, 1.25, 1] } : {}}
              transition={{ duration: 0.6, delay: isWritten ? (delay ?? 0) : 0 }}
            >
              {valueText(record, part)}
            </m.span>
          </span>
        );
      })}
    </Tag>
  );
}

interface EtcdProps {
  readonly view: LoopsView;
  readonly layout: LoopsLayout;
  readonly rows: readonly RecordRow[];
  readonly step: Step | undefined;
  readonly delay: RowProps["delay"];
}

export function EtcdTable({ view, layout, rows, step, delay }: EtcdProps): ReactNode {
  const words = loopsMessages();
  const newPart = useNewPart("etcd");
  const member = useInstance("etcd");
  const mark = member && entityMark("process", member.id);
  const isSelected = useSelectedMark() === mark;
  const isDown = useTruth() && (!member || isStopped(member));
  const lacksQuorum = useCluster((state) => sceneOf(state)?.health.writes === "no-quorum");
  const hidden = view.records.length - rows.length;
  const { mode, key, spec, hasVersions } = columnsOf(
    view.records,
    layout.etcd.w / layout.font,
    layout.variant === "slide",
  );
  const failure = isDown ? words.states.stopped : lacksQuorum && words.noQuorum;
  return (
    <section
      className="contents"
      aria-label={newPart ? `etcd. ${words.newPart}` : "etcd"}
      data-columns={mode}
      style={styleVars({ "--key": `${key}em`, "--spec": `${spec}em` })}
    >
      <div
        className="loops-card grid place-items-center text-mut"
        style={styleOf(layout.etcd)}
        {...newPart}
        data-entity={mark}
        data-selected={isSelected || undefined}
        data-failing={Boolean(failure) || undefined}
      >
        {view.records.length === 0 && words.noRecords}
      </div>
      <button type="button" className="loops-record" style={styleOf(layout.etcdHead)} data-entity={mark}>
        <span className="loops-key">
          <b className="loops-title" data-gold={step?.at === "etcd" || undefined}>
            <ComponentIcon name="etcd" /> etcd
          </b>{" "}
          {transitionText(member) ||
            (failure ? <b className="text-bad">{failure}</b> : hidden > 0 && <i>{words.more(hidden)}</i>)}
        </span>
        <i data-part="spec">spec</i>
        <i data-part="status">status</i>
      </button>
      {rows.map(({ record, box }) => {
        const isWritten = step?.written.includes(record.id) ?? false;
        const isChanged = step?.isStored ? isWritten : view.time - changedAt(record) < RECENT;
        return (
          <Row key={record.id} {...{ record, box, isWritten, isChanged, delay }}>
            {hasVersions && record.imageVersion && <ImageVersion version={record.imageVersion} view={view} />}
          </Row>
        );
      })}
    </section>
  );
}
