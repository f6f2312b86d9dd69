/** The phone stage: the cluster in one scrolling column, with the actions at the bottom. */
import { clsx } from "clsx";
import { memo, useEffect, useMemo, useRef } from "react";
import type { MouseEvent, ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { useBoard, type BoardState } from "../../core/session/board";
import { symbolMark } from "../../core/navigation/entity-mark";
import { useNavigation } from "../../core/navigation/navigation";
import { ComponentIcon } from "../../core/components/component-icon";
import { Crown } from "../../core/components/glyphs";
import { Staggered, useAllMounted } from "../../core/components/staggered";
import { intoView } from "../../core/hooks/into-view";
import { text } from "../../../i18n/text";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import type { HostView } from "../../../worker/protocol/protocol";
import { clearSelection, entityHandlers } from "../selection/entity";
import { VerdictLoader } from "../shared/verdicts";
import { Addresses } from "./addresses/lazy-addresses";
import { Capacity } from "./cards/capacity";
import { NodeChips } from "./cards/node-chips";
import { VerdictNote } from "./cards/verdicts";
import { keepFocus } from "./cards/empty-slot";
import { HostTimer } from "./cards/host-timer";
import { Ledger } from "../workload-cards/ledger";
import { isStopped, processDisplayName, processAttributes } from "./cards/process-attributes";
import { OutsideCard } from "./cards/outside-card";
import { PodGrid } from "./pods/pod-grid";
import { MASTER_PARTS, NODE_PARTS } from "./layout/card-plans";
import type { PodLevel } from "../shared/kit/pod-cell";
import { PodStack } from "./pods/pod-stack";
import { ProcessBox } from "./cards/process-box";
import { PhoneServices } from "./cards/phone-services";
import { useVisiblePods } from "../shared/pod-visibility";
import { SelectionBar } from "../selection/selection-bar";
import { useApplyHighlight, useHighlight } from "../selection/use-highlight";
import { useMapKeys } from "./use-map-keys";
import { useSlots } from "./pods/use-slots";
import { useHoverHighlight } from "../selection/use-pointed";
import { useHost, useSelectedOf, useTruth } from "../shared/use-scene";
import { VolumesOf } from "./volumes/volumes";
import { WaitingRow } from "./pods/waiting-row";
import { HostCard, HostHead, isRunning } from "../shared/kit/host-card";
import { EtcdLog } from "./cards/etcd-log";
import { Quorum } from "./cards/frames";
import { MachineVersion } from "./cards/version-label";
import {
  isManaged,
  isShared,
  podHosts,
  useHidesMasters,
  useShowsAddresses,
} from "../../core/settings/map-details";
import { ProviderCard, ProviderNote, ProviderToggle } from "./cards/provider-card";
import { RulesSymbol } from "./cards/rules-symbol";
import { useIsCompact } from "./use-is-compact";
import { useUi } from "../../core/settings/ui-store";

/** With more workers, each is shown as one line with a bar. */
const MAX_CARDS = 12;
/** Same limit as the list view. More lines would only be scrolled past. */
const MAX_LINES = 200;
/** The width of a card on a narrow phone, scaled to the large stage's font. */
const CHIP_ROW_WIDTH = 380;

/** Pod grids by pod count. Cells share the available width. */
const GRIDS: readonly { readonly level: PodLevel; readonly columns: number; readonly max: number }[] = [
  { level: "card", columns: 3, max: 9 },
  { level: "square", columns: 6, max: 24 },
];

interface PodsShown {
  readonly level: PodLevel;
  readonly slots: number;
}

function podsShown(slots: number): PodsShown | undefined {
  const fitting = GRIDS.find(({ max }) => slots <= max);
  if (!fitting) return undefined;
  const { level, columns } = fitting;
  const rows = Math.max(1, Math.ceil(slots / columns));
  return { level, slots: rows * columns };
}

function Etcd({ host }: { readonly host: HostView }): ReactNode {
  const truth = useTruth();
  const selected = useSelectedOf("process");
  const process = host.processes.find(({ name }) => name === "etcd");
  const { etcd } = host;
  if (!process) return null;
  const dead = truth && isStopped(process);
  if (process.stopping ?? (dead && !host.learner && (process.stopped ?? process.starting)))
    return <ProcessBox process={process} rect={undefined} form="small" />;
  const leads = !dead && etcd?.role === "leader";
  return (
    <button ref={keepFocus} type="button" {...processAttributes(process, dead, process.id === selected)}>
      <span className={clsx("named", leads && "lead")}>
        {leads ? <Crown /> : <ComponentIcon name="etcd" />}
        {dead && process.frozen
          ? `etcd ${text.stage.frozen}`
          : host.learner
            ? text.phone.etcd.learner
            : dead || !etcd
              ? text.phone.noEtcd
              : text.phone.etcd[etcd.role]}
      </span>
      {etcd && !dead && <EtcdLog host={host.id} member={etcd} learner={host.learner} withName />}
    </button>
  );
}

/** Names the master's acting component, or else the components that are leaders. */
function MasterRole(props: { readonly host: HostView; readonly actor: string }): ReactNode {
  const { host, actor } = props;
  const acting = host.processes.find(({ id, name, alive }) => alive && id === actor && name !== "etcd");
  const leading = host.processes.filter(
    ({ name, role, alive }) => alive && role === "leading" && name !== "etcd",
  );
  const activity = host.operation
    ? text.masters.operations[host.operation]
    : acting && processDisplayName(acting.name);
  // Both texts share a cell, so that the card keeps its height while a component acts.
  return (
    <span className="duty">
      {leading.length > 0 && (
        <span className={clsx(activity && "invisible")}>
          {text.phone.leads(leading.map(({ name }) => processDisplayName(name)).join(", "))}
        </span>
      )}
      {activity && <b>{activity}</b>}
    </span>
  );
}

interface PartsProps {
  readonly parts: HostView["processes"];
  readonly etcd?: HostView["etcd"];
}

function Parts({ parts, etcd }: PartsProps): ReactNode {
  const isEmpty = useCluster((state) => state.config.empty === true);
  return (
    parts.length > 0 && (
      <div className="parts" data-building={isEmpty || undefined}>
        {parts.map((process) => (
          <ProcessBox
            key={process.id}
            process={process}
            rect={undefined}
            form="small"
            etcd={process.name === "etcd" ? etcd : undefined}
          />
        ))}
      </div>
    )
  );
}

/** The ids of the machine's components that the lesson's step refers to. */
function namedParts(host: HostView, { components = [], pointed }: BoardState): readonly string[] {
  return host.processes
    .filter(({ id, name }) =>
      // As on the large stage, a master's node components appear only with their outline: they may be the answer.
      host.kind === "master" && NODE_PARTS.some((part) => part === name)
        ? pointed.includes(id)
        : components.some((place) => place.component === name && (place.host ?? host.id) === host.id),
    )
    .map(({ id }) => id);
}

/** The components of a compact card, in the order of the large stage. containerd appears only if it is stopped. */
function compactParts({ kind, powered, processes }: HostView, truth: boolean): HostView["processes"] {
  return (kind === "master" ? MASTER_PARTS : NODE_PARTS)
    .flatMap((part) => processes.filter(({ name }) => name === part))
    .filter((part) => part.name !== "containerd" || (truth && powered && isStopped(part)));
}

/** Tapping a running machine expands its components. Until then, it shows those that are stopped or in a lesson. */
function useParts(host: HostView | undefined): Record<"opened" | "inCard", HostView["processes"]> {
  const truth = useTruth();
  const parts =
    host && (isRunning(host) || !truth) ? host.processes.filter(({ name }) => name !== "etcd") : [];
  const named = useBoard(useShallow((state) => (host ? namedParts(host, state) : [])));
  // In a cluster that is being built, components keep the places of their slots.
  const isBuilding = useCluster((state) => state.config.empty === true);
  const others = parts.filter(
    ({ id, name }) =>
      !named.includes(id) &&
      !(isBuilding && (host?.kind === "worker" || MASTER_PARTS.some((part) => part === name))),
  );
  const isOpen = useNavigation(
    ({ selected }) => selected?.id === host?.id || others.some(({ id }) => id === selected?.id),
  );
  if (useIsCompact() && host) return { opened: [], inCard: compactParts(host, truth) };
  const showsStopped = truth && !isBuilding && !isOpen && !host?.operation;
  return {
    opened: isOpen ? others : [],
    inCard: parts.filter(
      (part) => !others.includes(part) || (showsStopped && (part.stopping ?? isStopped(part))),
    ),
  };
}

const Master = memo(function Master(props: { readonly id: string; readonly actor: string }): ReactNode {
  const { id, actor } = props;
  const host = useHost(id);
  const { opened, inCard } = useParts(host);
  const isCompact = useIsCompact();
  if (!host) return null;
  return (
    <>
      <HostCard host={host}>
        <HostHead host={host} wordBelow />
        {!isCompact && <Etcd host={host} />}
        {!isCompact && <MasterRole host={host} actor={actor} />}
        <MachineVersion host={host} withApi />
        <PodGrid host={id} level="name" slots={0} />
        <Parts parts={inCard} etcd={host.etcd} />
      </HostCard>
      <Parts parts={opened} />
    </>
  );
});

interface WorkerProps {
  readonly id: string;
  /** Undefined to draw the pods as bars. */
  readonly shown: PodsShown | undefined;
  /** Draws all pods as a single bar. */
  readonly single: boolean;
}

const Worker = memo(function Worker({ id, shown, single }: WorkerProps): ReactNode {
  const host = useHost(id);
  const { opened, inCard } = useParts(host);
  const pods = useVisiblePods(id);
  const isCompact = useIsCompact();
  const isTraced = useUi((state) => state.explained?.request !== undefined);
  if (!host) return null;
  // A shared master names all its components, since they tell it from a worker.
  const isMaster = host.kind === "master";
  return (
    <>
      <HostCard host={host}>
        <HostHead host={host}>
          <MachineVersion host={host} />
          <span className="timer">
            <HostTimer host={host} />
          </span>
        </HostHead>
        {(isMaster || (isCompact && !single)) && <Parts parts={isMaster ? host.processes : inCard} />}
        {!isMaster && isCompact && single && isRunning(host) && <Parts parts={inCard.filter(isStopped)} />}
        {isCompact && isTraced && <RulesSymbol host={id} />}
        {shown && !single ? <PodGrid host={id} {...shown} /> : <PodStack pods={pods} single={single} />}
        {!single && <VolumesOf host={id} />}
        {!isMaster && !isCompact && <Parts parts={inCard} />}
        <div className="meters">
          <Capacity host={host} />
        </div>
        {host.node?.chips && <NodeChips chips={host.node.chips} area={CHIP_ROW_WIDTH} />}
        <VerdictNote host={id} />
      </HostCard>
      {!isMaster && <Parts parts={opened} />}
    </>
  );
});

/** The machines that run the users' pods, including shared masters. */
function Workers(): ReactNode {
  const workers = useCluster(useShallow(podHosts));
  const shared = useCluster(isShared);
  const slots = useSlots();
  const shown = useMemo(() => podsShown(slots), [slots]);
  return (
    <div className="workers">
      <div className="over">
        <h2 data-entity={symbolMark("frame", shared ? "masters" : "workers")}>
          {shared ? text.stage.nodes : text.outline.workers}
          {shared && <Quorum />}
        </h2>
        <WaitingRow />
      </div>
      {workers.slice(0, MAX_LINES).map((id) => (
        <Staggered key={id}>
          <Worker id={id} shown={shown} single={workers.length > MAX_CARDS} />
        </Staggered>
      ))}
      {workers.length > MAX_LINES && <p>{text.outline.more(workers.length - MAX_LINES)}</p>}
    </div>
  );
}

function Masters({ actor }: { readonly actor: string }): ReactNode {
  const masters = useCluster((state) => listsOf(state).masters);
  const isHidden = useHidesMasters();
  const managed = useCluster(isManaged);
  if (useCluster(isShared)) return null;
  return (
    <div className="masters">
      <h2 data-entity={symbolMark("frame", "masters")}>
        {managed ? text.stage.controlPlane : text.outline.masters}
        <ProviderNote />
        <Quorum />
      </h2>
      {isHidden ? (
        <ProviderCard />
      ) : (
        masters.map((id) => (
          <Staggered key={id}>
            <Master id={id} actor={actor} />
          </Staggered>
        ))
      )}
      <ProviderToggle />
    </div>
  );
}

function Outside(): ReactNode {
  const cloud = useCluster((state) => sceneOf(state)?.cloud.present ?? false);
  return (
    <div className="beyond">
      <h2>{text.phone.outside}</h2>
      <OutsideCard id="users" />
      {cloud && <OutsideCard id="cloud" />}
    </div>
  );
}

/**
 * Scrolls to the highlighted elements, preferring pods, if none is visible. A highlighted workload causes no scroll,
 * so that its newest pod stays in view.
 */
function scrollToHighlighted(cluster: HTMLElement): void {
  const lit = [...cluster.querySelectorAll("[data-lit]")];
  const pods = lit.filter((element) => element.matches(".pod"));
  if (pods.length === 0 && lit.some((element) => element.matches(".ledger *"))) return;
  const wanted = pods.length > 0 ? pods : lit;
  const { top, bottom } = cluster.getBoundingClientRect();
  const seen = wanted.some((element) => {
    const box = element.getBoundingClientRect();
    return box.top >= top && box.bottom <= bottom;
  });
  const target = wanted.find((element) => element.closest(".selected")) ?? wanted[0];
  if (seen || !target) return;
  // `scrollIntoView` would also scroll the page around a figure.
  const box = target.getBoundingClientRect();
  cluster.scrollBy(0, (box.top + box.bottom - top - bottom) / 2);
}

/** The parts that a lesson's explanation may refer to, least important first. */
const RESULT_SELECTORS = [
  ".masters",
  ".beyond",
  ".workers .card",
  "[data-slot]",
  "[data-lit]:not(.ledger *)",
  ".service.pending",
  ".waiting",
];

function scrollToResult(cluster: HTMLElement): void {
  for (const selector of RESULT_SELECTORS) intoView(cluster.querySelector(selector));
}

/** Renders only the machines, pods and Services. */
export function PhoneMachines(): ReactNode {
  return (
    <div className="cluster" translate="no">
      <Masters actor="" />
      <Workers />
      <PhoneServices />
    </div>
  );
}

function CompactMachines(): ReactNode {
  return (
    <>
      <Masters actor="" />
      <Workers />
      <div className="band-row">
        <OutsideCard id="users" />
        <PhoneServices />
      </div>
    </>
  );
}

/** A tap on the background closes the selection's description. */
function onStageClick(event: MouseEvent): void {
  const { target, currentTarget } = event;
  // React also bubbles clicks from portals, such as menus.
  if (!(target instanceof Element) || !currentTarget.contains(target)) return;
  if (target.closest("[data-entity], button, .ledger, .thumb")) entityHandlers.onClick(event);
  else clearSelection();
}

interface PhoneStageProps {
  /** The caption, shown above the cluster. */
  readonly caption?: ReactNode;
  /** Content above the machines that scrolls with them. */
  readonly first?: ReactNode;
  /** Content below the cluster. */
  readonly children?: ReactNode;
}

export function PhoneStage({ caption, first, children }: PhoneStageProps): ReactNode {
  const root = useRef<HTMLElement>(null);
  const cluster = useRef<HTMLDivElement>(null);
  const isCompact = useIsCompact();
  useMapKeys(cluster);
  useHoverHighlight();
  const showsAddresses = useShowsAddresses();
  const lit = useHighlight();
  useApplyHighlight(root, showsAddresses ? null : lit);
  useEffect(() => {
    if (lit && cluster.current) scrollToHighlighted(cluster.current);
  }, [lit]);
  // A machine can be selected without a tap, such as the one that a scenario took down.
  const host = useSelectedOf("host");
  const areAllThere = useAllMounted();
  useEffect(() => {
    const list = cluster.current;
    if (host === "" || !areAllThere || !list) return;
    // The selection's description loads later, and takes its height from the list.
    const observer = new ResizeObserver(() => intoView(list.querySelector(".card.selected")));
    observer.observe(list);
    return () => observer.disconnect();
  }, [host, areAllThere]);
  // A lesson leaves little height, so scroll to the row that its step is about.
  const picture = useBoard(({ board, shown }) => board && !board.isSlide && (shown?.picture ?? "workers"));
  const hasPods = useCluster((state) => listsOf(state).podCount > 0);
  useEffect(() => {
    if (!picture || !hasPods || !areAllThere) return;
    const row = picture === "masters" ? ".masters" : ".workers .card:has(.pod:not([hidden]))";
    cluster.current?.querySelector(row)?.scrollIntoView({ block: "start" });
  }, [picture, hasPods, areAllThere]);
  const isSolved = useBoard(({ board }) => board?.phase === "why");
  useEffect(() => {
    if (isSolved && picture && picture !== "masters" && cluster.current) scrollToResult(cluster.current);
  }, [isSolved, picture]);
  const actor = lit?.captions.length === 1 ? lit.captions[0]?.path?.[0] : undefined;
  // Mount from the top down, so that incremental rendering does not shift content.
  const hasMap = useCluster((state) => listsOf(state).masters.length > 0) && !showsAddresses;
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events -- Escape clears the selection too
    <section
      ref={root}
      id="stage"
      data-view="machines"
      className={clsx("stage phone-stage", isCompact && "compact-map")}
      aria-label={text.stage.label}
      tabIndex={-1}
      {...entityHandlers}
      onClick={onStageClick}
    >
      <VerdictLoader />
      {caption && <div className="caption-area">{caption}</div>}
      <div ref={cluster} className="cluster" translate="no">
        {showsAddresses && <Addresses stage={root} isSmall />}
        {hasMap && isCompact && <CompactMachines />}
        {hasMap && !isCompact && (
          <>
            {first}
            <Masters actor={actor ?? ""} />
            <Staggered>
              <Workers />
              <PhoneServices />
            </Staggered>
            <Staggered>
              <Ledger isCompact />
            </Staggered>
            <Staggered>
              <Outside />
            </Staggered>
          </>
        )}
      </div>
      <div className="thumb">
        {children}
        <SelectionBar plain />
      </div>
    </section>
  );
}
