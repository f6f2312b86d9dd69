/** The ledger: desired, believed and actual pods of each workload, with scaling controls. */
import { clsx } from "clsx";
import { memo, useState } from "react";
import type { KeyboardEvent, ReactNode } from "react";
import { Minus, Plus } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { compareText } from "../../../../shared/text/compare";
import { baseName } from "../../../../shared/text/path";
import { addAction } from "../../actions/object-actions";
import { perform } from "../../actions/registry";
import { changeImage } from "../../actions/pod-actions";
import { isScalable } from "../../actions/requests";
import { canScaleTo, scaleBy, scaleTo, usePendingReplicas, useTargetReplicas } from "../../actions/scaling";
import { Button } from "../../components/button";
import { PodStateIcon } from "../../components/glyphs";
import type { PodIconName } from "../../components/glyphs";
import { Staggered } from "../../components/staggered";
import { text } from "../../../i18n/text";
import { rolloutBlockerText } from "../../../i18n/views";
import { useInViewport } from "../../hooks/use-in-viewport";
import { listsOf, sceneOf, useCluster } from "../../store/cluster-store";
import { inspect, useNavigation } from "../../store/navigation";
import type { PodView, ReplicaSetView, WorkloadView } from "../../../worker/protocol/protocol";
import { entityMark } from "../selection/entity";
import { isSteady } from "../../store/ledger-attention";
import { isSystemWorkloadShown } from "../../store/pod-visibility";
import { useShowsSystemPods } from "../../store/system-pods";
import { fillOf, lookOf } from "../pods/pod-level";
import { useSelected, useTruth } from "../use-scene";
import { useWorkloadLetter } from "../pods/workload-letters";

/** Above this count, squares are drawn small. Pods beyond `MAX_SQUARES` are only counted. */
const MAX_LARGE_SQUARES = 16;
const MAX_SQUARES = 60;

/** Encodes a pod's look, fill and `recorded` flag as a string. */
const marksOf = (pod: PodView | undefined, truth: boolean): string =>
  pod ? `${lookOf(pod, truth)} ${fillOf(pod, truth)} ${pod.recorded}` : "";

function Square({ marks, signed }: { readonly marks: string; readonly signed: boolean }): ReactNode {
  if (marks === "") return <i className="missing" />;
  const [look = "", fill, recorded] = marks.split(" ");
  return (
    <i className="pod" data-look={look} data-fill={fill} data-recorded={recorded}>
      {signed && <PodStateIcon look={look as PodIconName} size={11} />}
    </i>
  );
}

function Squares({ uids, want }: { readonly uids: readonly string[]; readonly want: number }): ReactNode {
  const truth = useTruth();
  // Select one string for all squares, so that the row re-renders only when one of them changes.
  const marks = useCluster((state) => {
    const pods = sceneOf(state)?.pods;
    return uids
      .slice(0, MAX_SQUARES)
      .map((uid) => marksOf(pods?.[uid], truth))
      .join("|");
  });
  const all = Math.max(want, uids.length);
  const shown = Math.min(MAX_SQUARES, all);
  const list = uids.length === 0 ? [] : marks.split("|");
  return (
    <div className="squares" data-many={shown > MAX_LARGE_SQUARES} aria-hidden>
      {Array.from({ length: shown }, (_, at) => (
        <Square key={uids[at] ?? at} marks={list[at] ?? ""} signed={shown <= MAX_LARGE_SQUARES} />
      ))}
      {all > shown && <span>{text.stage.more(all - shown)}</span>}
    </div>
  );
}

/** More digits would push the buttons out of the row. */
const MAX_DIGITS = 6;

/** Replica count field. Commits on Enter or blur. */
function WantField(props: { readonly workload: WorkloadView; readonly wanted: number }): ReactNode {
  const { workload, wanted } = props;
  const [typed, setTyped] = useState<string | null>(null);
  const shown = typed ?? String(wanted);
  const commit = (): void => {
    if (typed !== null && typed !== "" && Number(typed) !== wanted) scaleTo(workload, Number(typed));
    setTyped(null);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    // Blurring commits the value and returns the keyboard to the stage.
    if (event.key === "Enter") event.currentTarget.blur();
    if (event.key === "Escape" && typed !== null) {
      event.preventDefault();
      setTyped(null);
    }
  };
  return (
    <input
      className="want-field rounded-[7px] border text-ink projector:border-2"
      style={{ width: `calc(${Math.max(2, shown.length)}ch + 4px)` }}
      inputMode="numeric"
      aria-label={text.ledger.wantField(workload.name)}
      value={shown}
      maxLength={MAX_DIGITS}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setTyped(event.target.value.replace(/\D/g, ""))}
      onBlur={commit}
      onKeyDown={onKeyDown}
    />
  );
}

function Scaler({ workload }: { readonly workload: WorkloadView }): ReactNode {
  const wanted = useTargetReplicas(workload);
  return (
    <span className="scaler">
      <Button
        icon
        small
        label={text.ledger.fewer(workload.name)}
        disabled={!canScaleTo(workload, wanted - 1)}
        onClick={() => scaleBy(workload, -1)}
      >
        <Minus size={14} />
      </Button>
      <WantField workload={workload} wanted={wanted} />
      <Button
        icon
        small
        label={text.ledger.more(workload.name)}
        disabled={!canScaleTo(workload, wanted + 1)}
        onClick={() => scaleBy(workload, 1)}
      >
        <Plus size={14} />
      </Button>
    </span>
  );
}

/** A Job runs to completion, so show completions instead of replica counts. */
function JobProgress({ workload }: { readonly workload: WorkloadView }): ReactNode {
  const done = useCluster((state) => {
    const pods = sceneOf(state)?.pods;
    return workload.pods.filter((uid) => pods?.[uid]?.look === "succeeded").length;
  });
  return <div className="message">{text.ledger.job(done, workload.want)}</div>;
}

function Counts({ workload }: { readonly workload: WorkloadView }): ReactNode {
  const truth = useTruth();
  const { id, kind, want, believedReady, reallyReady } = workload;
  const pending = usePendingReplicas((byWorkload) => byWorkload[id]) ?? want;
  return (
    <>
      <dl className="counts">
        <dt>{text.ledger.desired}</dt>
        <dd data-count="desired">{isScalable(kind) ? <Scaler workload={workload} /> : want}</dd>
        <dt>{text.ledger.believed}</dt>
        <dd data-count="believed">{believedReady}</dd>
        {truth && (
          <>
            <dt>{text.ledger.actual}</dt>
            <dd
              data-count="actual"
              className={clsx((reallyReady !== want || reallyReady !== believedReady) && "text-gold")}
            >
              {reallyReady}
            </dd>
          </>
        )}
      </dl>
      {pending !== want && (
        <div className="message scale-pending">{text.ledger.pendingScale(want, pending)}</div>
      )}
    </>
  );
}

interface Brief {
  /** Compact form, without namespaces or rollout bounds. */
  readonly brief?: boolean;
}

function SetRow({
  set,
  uids,
}: {
  readonly set: ReplicaSetView;
  readonly uids: readonly string[];
}): ReactNode {
  const name = set.current ? text.ledger.newSet(set.revision) : text.ledger.oldSet(set.revision);
  return (
    <div className="set mt-1.5 text-mut" title={set.images.join(", ")}>
      {name}
      <span className="float-right">
        {set.ready}/{set.want}
      </span>
      <Squares uids={uids} want={set.want} />
    </div>
  );
}

function Rollout({ workload, brief = false }: Brief & { readonly workload: WorkloadView }): ReactNode {
  const owners = useCluster((state) => {
    const pods = sceneOf(state)?.pods;
    return workload.pods.map((uid) => pods?.[uid]?.owner ?? "").join("|");
  }).split("|");
  return (
    <>
      {workload.replicaSets
        .filter(({ want, have }) => want > 0 || have > 0)
        .map((set) => (
          <SetRow key={set.uid} set={set} uids={workload.pods.filter((_, at) => owners[at] === set.uid)} />
        ))}
      {!brief && (
        <div className="message">{text.ledger.bounds(workload.maxTotal, workload.minAvailable)}</div>
      )}
      {!brief && workload.blockedBy && <div className="message">{rolloutBlockerText(workload)}</div>}
    </>
  );
}

interface RowProps extends Brief {
  readonly id: string;
  /** The list is long, so render the content only while it is visible. */
  readonly isOfMany: boolean;
}

const WorkloadRow = memo(function WorkloadRow({ id, isOfMany, brief = false }: RowProps): ReactNode {
  const [row, isNear] = useInViewport<HTMLLIElement>(isOfMany);
  const workload = useCluster((state) => sceneOf(state)?.workloads[id]);
  const selected = useSelected("workload", id);
  const truth = useTruth();
  if (!workload) return null;
  return (
    <li
      ref={row}
      className={clsx("ledger-row", selected && "selected")}
      data-workload={id}
      data-silent={(workload.system && !isSystemWorkloadShown(workload, [], truth)) || undefined}
      data-far={!isNear || undefined}
    >
      {isNear ? <RowContent workload={workload} brief={brief} /> : workload.name}
    </li>
  );
});

function RowContent({ workload, brief = false }: Brief & { readonly workload: WorkloadView }): ReactNode {
  const scalable = isScalable(workload.kind);
  const { id, images } = workload;
  const sign = useWorkloadLetter(id);
  const showsDetails = !isSteady(workload, useTruth());
  return (
    <>
      <div className="ledger-head">
        {sign !== "" && <b className="sign">{sign}</b>}
        <button
          type="button"
          className="mono workload-name min-h-6 min-w-6 text-left font-semibold"
          data-entity={entityMark("workload", id)}
          title={`${workload.kind} ${workload.name}`}
          onDoubleClick={() => inspect({ kind: "workload", id })}
        >
          {workload.name}
        </button>
      </div>
      {workload.kind === "Job" ? <JobProgress workload={workload} /> : <Counts workload={workload} />}
      {images[0] !== undefined && (showsDetails || workload.replicaSets.length > 1) && (
        <button
          type="button"
          className="image mono"
          title={text.ledger.image}
          disabled={!scalable}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => changeImage(workload)}
        >
          {baseName(images[0])}
        </button>
      )}
      {workload.rolling && workload.replicaSets.length > 1 ? (
        <Rollout workload={workload} brief={brief} />
      ) : (
        showsDetails && <Squares uids={workload.pods} want={workload.want} />
      )}
    </>
  );
}

/** Rows mounted per task. Mounting hundreds at once would freeze the page. */
const BATCH_SIZE = 20;

function Rows({ ids, brief = false }: Brief & { readonly ids: readonly string[] }): ReactNode {
  const isOfMany = useCluster((state) => listsOf(state).workloads.length > BATCH_SIZE);
  const rows = ids.map((id) => <WorkloadRow key={id} id={id} isOfMany={isOfMany} brief={brief} />);
  const later = Array.from(
    { length: Math.max(0, Math.ceil(rows.length / BATCH_SIZE) - 1) },
    (_, i) => (i + 1) * BATCH_SIZE,
  );
  return (
    <ul className="m-0 list-none p-0">
      {rows.slice(0, BATCH_SIZE)}
      {later.map((from) => (
        <Staggered key={from} last>
          {rows.slice(from, from + BATCH_SIZE)}
        </Staggered>
      ))}
    </ul>
  );
}

/** Groups workloads by namespace, since real clusters have dozens. */
function ByNamespace({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const places = useCluster((state) => {
    const workloads = sceneOf(state)?.workloads;
    return ids.map((id) => workloads?.[id]?.namespace ?? "").join("|");
  }).split("|");
  const inPlace = (place: string): readonly string[] => ids.filter((_, at) => places[at] === place);
  const named = [...new Set(places)].filter((place) => place !== "").toSorted(compareText);
  const [first, ...others] = named.map((place) => (
    <section key={place} className="in-namespace" aria-label={place}>
      <h3>{place}</h3>
      <Rows ids={inPlace(place)} />
    </section>
  ));
  return (
    <>
      {first}
      {others.map((section) => (
        <Staggered key={section.key} last>
          {section}
        </Staggered>
      ))}
    </>
  );
}

/** Lists system workloads only if they are narrated, selected or down, or the View menu shows them. */
function SystemRows({ ids, brief = false }: Brief & { readonly ids: readonly string[] }): ReactNode {
  const truth = useTruth();
  const selected = useNavigation((state) => state.selected?.id ?? "");
  const showsAll = useShowsSystemPods();
  const open = useCluster(
    useShallow((state) => {
      const scene = sceneOf(state);
      const highlighted = [selected, ...(scene?.beat?.about ?? [])];
      return ids.filter(
        (id) =>
          showsAll ||
          (scene?.workloads[id] && isSystemWorkloadShown(scene.workloads[id], highlighted, truth)),
      );
    }),
  );
  return <Rows ids={open} brief={brief} />;
}

export function Ledger({ brief = false }: Brief): ReactNode {
  const ids = useCluster((state) => listsOf(state).workloads);
  const isTwin = useCluster((state) => state.twin !== null);
  const showsStandInNote = useCluster((state) => sceneOf(state)?.health.mostStandIn === true);
  const system = useCluster(useShallow((state) => ids.filter((id) => sceneOf(state)?.workloads[id]?.system)));
  const own = ids.filter((id) => !system.includes(id));
  // A cluster that is still being built has no API to send to.
  const isUnbuilt = useCluster((state) => state.status !== "running" || state.config.empty === true);
  if (ids.length === 0 && isUnbuilt) return null;
  return (
    <section className="ledger" aria-labelledby="ledger-title">
      <h2 id="ledger-title" className="sr-only">
        {text.ledger.title}
      </h2>
      {showsStandInNote && <p className="stand-ins">{text.pod.standInNote}</p>}
      {isTwin && !brief ? <ByNamespace ids={own} /> : <Rows ids={own} brief={brief} />}
      {system.length > 0 && (
        <Staggered last>
          <SystemRows ids={system} brief={brief} />
        </Staggered>
      )}
      <Button className="add-object" data-action="add" onClick={() => perform(addAction)}>
        <Plus size="1em" aria-hidden /> {text.menu.add}
      </Button>
    </section>
  );
}
