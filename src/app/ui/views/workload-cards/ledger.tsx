/** The ledger: a card of one line for each workload. It is the list of the workload bar, and part of a phone's map. */
import { clsx } from "clsx";
import { memo } from "react";
import type { ReactNode } from "react";
import { Plus } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { compareText } from "../../../../shared/text/compare";
import { addAction } from "../../core/actions/object-actions";
import { perform } from "../../core/actions/registry";
import { Button } from "../../core/components/button";
import { Staggered } from "../../core/components/staggered";
import { text } from "../../../i18n/text";
import { useInViewport } from "../../core/hooks/use-in-viewport";
import { listsOf, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { isBatch } from "../shared/focused-workload";
import { useNavigation } from "../../core/navigation/navigation";
import { useBoard } from "../../core/session/board";
import { isSystemWorkloadShown } from "../shared/pod-visibility";
import { useShowsSystemPods } from "../../core/settings/system-pods";
import { useSelected, useTruth } from "../shared/use-scene";
import { JobCard, WorkloadCard } from "./workload-card";

interface RowProps {
  readonly id: string;
  /** The list is long, so render the content only while it is visible. */
  readonly isOfMany?: boolean;
}

export const WorkloadRow = memo(function WorkloadRow({ id, isOfMany = false }: RowProps): ReactNode {
  const [row, isNear] = useInViewport<HTMLLIElement>(isOfMany);
  const workload = useCluster((state) => sceneOf(state)?.workloads[id]);
  const selected = useSelected("workload", id);
  const truth = useTruth();
  if (!workload) return null;
  const Card = isBatch(workload) ? JobCard : WorkloadCard;
  return (
    <li
      ref={row}
      className={clsx("ledger-row", selected && "selected")}
      data-workload={id}
      data-silent={(workload.system && !isSystemWorkloadShown(workload, [], truth)) || undefined}
    >
      {isNear ? <Card workload={workload} /> : workload.name}
    </li>
  );
});

/** Rows mounted per task. Mounting hundreds at once would freeze the page. */
const BATCH_SIZE = 20;

function Rows({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const isOfMany = useCluster((state) => listsOf(state).workloads.length > BATCH_SIZE);
  const rows = ids.map((id) => <WorkloadRow key={id} id={id} isOfMany={isOfMany} />);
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
    <section key={place} className="mb-2.5" aria-label={place}>
      <h3 className="mt-0 mb-1.5 text-[1em] font-semibold">{place}</h3>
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
function SystemRows({ ids }: { readonly ids: readonly string[] }): ReactNode {
  const truth = useTruth();
  const selected = useNavigation((state) => state.selected?.id ?? "");
  const showsAll = useShowsSystemPods();
  const pointed = useBoard((state) => state.pointed);
  const open = useCluster(
    useShallow((state) => {
      const scene = sceneOf(state);
      const highlighted = [selected, ...pointed, ...(scene?.beat?.about ?? [])];
      return ids.filter(
        (id) =>
          showsAll ||
          (scene?.workloads[id] && isSystemWorkloadShown(scene.workloads[id], highlighted, truth)),
      );
    }),
  );
  return <Rows ids={open} />;
}

export const AddButton = (): ReactNode => (
  <Button className="add-object flex-none text-[1em]" data-action="add" onClick={() => perform(addAction)}>
    <Plus size="1em" aria-hidden /> {text.menu.add}
  </Button>
);

/** A cluster that is still being built has no API to send to. */
export const useIsUnbuilt = (): boolean =>
  useCluster((state) => state.status !== "running" || state.config.empty === true);

/** @param except the workload that the bar shows. Without a bar, namespaces have no headings. */
export function Ledger({ except }: { readonly except?: string }): ReactNode {
  const ids = useCluster(useShallow((state) => listsOf(state).workloads.filter((id) => id !== except)));
  const isTwin = useCluster((state) => state.twin !== null);
  const showsStandInNote = useCluster((state) => sceneOf(state)?.health.mostStandIn === true);
  const system = useCluster(useShallow((state) => ids.filter((id) => sceneOf(state)?.workloads[id]?.system)));
  const own = ids.filter((id) => !system.includes(id));
  if (useIsUnbuilt() && ids.length === 0 && !except) return null;
  return (
    <section className="ledger" aria-labelledby="ledger-title">
      <h2 id="ledger-title" className="sr-only">
        {text.ledger.title}
      </h2>
      {showsStandInNote && except === undefined && <p className="stand-ins">{text.pod.standInNote}</p>}
      {isTwin && except !== undefined ? <ByNamespace ids={own} /> : <Rows ids={own} />}
      {system.length > 0 && (
        <Staggered last>
          <SystemRows ids={system} />
        </Staggered>
      )}
      {except !== "" && <AddButton />}
    </section>
  );
}
