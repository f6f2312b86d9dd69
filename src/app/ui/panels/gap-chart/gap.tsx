/** Desired, reported and running replicas of one workload over time, with its availability to users. */
import { clsx } from "clsx";
import { ChevronDown } from "lucide-react";
import { memo, useDeferredValue, useState } from "react";
import type { ReactNode } from "react";
import { Loading } from "../../core/components/loading";
import type { GapView } from "../../../../scene/gap/types";
import { branchName } from "../../../i18n/branch-name";
import { gapMessages } from "../../../i18n/gap";
import { clockText } from "../../../i18n/text";
import { isInSystemNamespace } from "../../../../shared/kubernetes/system-namespace";
import { sceneOf, useCluster } from "../../core/scene/cluster-store";
import { useShowsSystemPods } from "../../core/settings/system-pods";
import { useLayer, useNavigation } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { Chart } from "./chart";
import { SERIES } from "./scale";
import { GapTable } from "./table";
import { useGap } from "./use-gap";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import "./gap.css";

/** The chart is sized in em. 1em is the smallest size legible from the back row. */
const PANEL = clsx(
  "gap relative flex h-full flex-col overflow-x-hidden overflow-y-auto bg-bg2 px-[1em] pt-[0.25em] pb-[0.1em]",
  "text-(length:--em)/[1.3] whitespace-nowrap contain-strict",
);

/** Special values of the range picker. Its other values are branch ids. */
const RECENT = "recent";
const WHOLE = "whole";

/** Returns the short name if it is unique, otherwise the full id. */
function nameOf(id: string, all: readonly string[]): string {
  const name = id.slice(id.lastIndexOf("/"));
  return all.some((other) => other !== id && other.endsWith(name)) ? id : name.slice(1);
}

interface PickerProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly (readonly [value: string, words: string])[];
  readonly className: string;
  readonly onChange: (value: string) => void;
}

/** Renders the selection as text, so that it sizes to its content and appears in exported images. */
function Picker({ label, value, options, className, onChange }: PickerProps): ReactNode {
  return (
    <span
      className={clsx(
        "relative flex min-h-6 items-center gap-[0.15em] rounded-sm outline-gold has-focus-visible:outline-2",
        className,
      )}
    >
      <span className="max-w-[min(20em,48vw)] truncate" aria-hidden>
        {options.find(([one]) => one === value)?.[1]}
      </span>
      <ChevronDown size="1em" {...OMIT_FROM_PICTURES} aria-hidden />
      <select
        className="absolute inset-0 size-full cursor-pointer bg-bg2 opacity-0"
        aria-label={label}
        value={value}
        onChange={(event) => onChange(event.target.value)}
      >
        {options.map(([one, words]) => (
          <option key={one} value={one}>
            {words}
          </option>
        ))}
      </select>
    </span>
  );
}

interface ViewProps {
  readonly view: GapView;
  readonly otherName: string;
}

const Tables = memo(function Tables({ view, otherName }: ViewProps): ReactNode {
  return (
    <>
      <GapTable
        name={gapMessages().changes}
        curve={view.curve}
        origin={view.origin}
        stretches={view.stretches}
      />
      {view.other && <GapTable name={otherName} curve={view.other} origin={view.origin} stretches={[]} />}
    </>
  );
});

function Legend({ view, otherName }: ViewProps): ReactNode {
  const words = gapMessages();
  return (
    <ul className="gap-legend ml-auto flex flex-wrap items-center gap-x-[1em]">
      {SERIES.map((name) => (
        <li key={name} data-series={name}>
          {words[name]} <b>{view.curve.current[name]}</b>
        </li>
      ))}
      {view.other && <li data-series="other">{words.other(otherName)}</li>}
    </ul>
  );
}

/** Holds a picked value until the selection on the stage changes. */
function usePicked(onStage: unknown): readonly [string | undefined, (value: string) => void] {
  const [picked, setPicked] = useState<{ readonly onStage: unknown; readonly value: string }>();
  return [
    picked && picked.onStage === onStage ? picked.value : undefined,
    (value) => setPicked({ onStage, value }),
  ];
}

export function Gap(): ReactNode {
  const words = gapMessages();
  const { current, branches } = useCluster((state) => state.branches);
  const opened = useCluster((state) => sceneOf(state)?.openedAt ?? 0);
  const comparing = useLayer("compare")?.branch ?? null;
  const showsSystem = useShowsSystemPods();
  const gapFrom = useUi((state) => state.gapFrom);
  const [workload, pickWorkload] = usePicked(useNavigation((state) => state.selected));
  const [range = String(comparing), pickRange] = usePicked(`${comparing} ${gapFrom}`);
  const others = branches.filter(({ id }) => id !== current);
  const other = others.find(({ id }) => String(id) === range);
  const view = useGap({ workload, from: range === WHOLE ? 0 : gapFrom, other: other?.id });
  // Render the tables in a separate task.
  const deferredView = useDeferredValue(view instanceof Error ? undefined : view);
  if (view === undefined) return <Loading />;
  if (view instanceof Error) return <p className="px-4 py-2 text-mut">{view.message}</p>;
  if (view.workload === "") return <p className="px-4 py-2 text-mut">{words.none}</p>;
  const otherName = other ? branchName(other) : "";
  const workloads = view.workloads.filter(
    (id) =>
      showsSystem || id === view.workload || !isInSystemNamespace({ namespace: id.split("/")[1] ?? "" }),
  );
  return (
    <div className={PANEL} data-gap={view.workload}>
      <div className="flex flex-wrap items-center gap-x-[1em]">
        <div className="flex items-center gap-[0.35em] text-larger font-semibold">
          {words.replicasOf}
          <Picker
            label={words.replicasOf}
            value={view.workload}
            options={workloads.map((id) => [id, nameOf(id, workloads)])}
            className="font-mono"
            onChange={pickWorkload}
          />
        </div>
        <Picker
          label={words.range}
          value={other || range === WHOLE ? range : RECENT}
          options={[
            [RECENT, gapFrom === null ? words.sinceAction : words.since(clockText(gapFrom - opened))],
            [WHOLE, words.whole],
            ...others.map((one) => [String(one.id), words.against(branchName(one))] as const),
          ]}
          className="text-mut"
          onChange={pickRange}
        />
        <Legend view={view} otherName={otherName} />
      </div>
      <Chart view={view} />
      {deferredView && <Tables view={deferredView} otherName={otherName} />}
    </div>
  );
}
