/** The form for a new cluster's layout, size and seed. */
import { clsx } from "clsx";
import { useState } from "react";
import type { FormEvent, ReactNode } from "react";
import { attempt } from "../../core/actions/requests";
import type { ClusterConfig } from "../../../worker/protocol/protocol";
import { Button } from "../../core/components/button";
import { PanelDialog } from "../../core/components/dialog";
import { Checkbox, Field, GroupLabel, TextArea } from "../../core/components/field";
import { WholeNumberInput } from "../../core/components/whole-number-input";
import { menuMessages } from "../../../i18n/menus";
import { text } from "../../../i18n/text";
import { MAX_WORKERS } from "../../../../shared/contracts/machine-spec";
import { MASTER_COUNTS, MAX_SEED } from "../../core/navigation/build-address";
import { DEFAULT_CONFIG, useCluster } from "../../core/scene/cluster-store";
import { startSession } from "../../core/session/stage";
import { closeLayer, select } from "../../core/navigation/navigation";
import { recentre } from "../../core/settings/ui-store";
import { controlPlaneConflict } from "../../../../shared/contracts/control-plane";

const LAYOUT_NAMES = ["cloud", "on-premises", "managed", "one-machine"] as const;
type Layout = (typeof LAYOUT_NAMES)[number];
type Placement = Pick<ClusterConfig, "cloud" | "controlPlane">;

const LAYOUTS: Readonly<Record<Layout, Placement>> = {
  cloud: { cloud: true },
  "on-premises": { cloud: false },
  managed: { cloud: true, controlPlane: "managed" },
  "one-machine": { cloud: false, controlPlane: "shared" },
};

function layoutOf({ cloud, controlPlane }: Placement): Layout {
  if (controlPlane === "managed") return "managed";
  if (controlPlane === "shared") return "one-machine";
  return cloud ? "cloud" : "on-premises";
}

function Segments<Value extends string>(props: {
  readonly legend: string;
  readonly options: readonly { readonly value: Value; readonly label: string; readonly hint?: string }[];
  readonly className: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}): ReactNode {
  return (
    <fieldset>
      <GroupLabel as="legend" className="mb-1">
        {props.legend}
      </GroupLabel>
      <div className={props.className}>
        {props.options.map(({ value, label, hint }) => (
          <label
            key={value}
            className={clsx(
              "btn flex-1 has-checked:border-gold has-checked:bg-gold/10 has-checked:text-ink",
              "has-focus-visible:outline-2",
              hint !== undefined && "h-auto",
            )}
          >
            <input
              type="radio"
              className="sr-only"
              name={props.legend}
              value={value}
              checked={props.value === value}
              // The dialog focuses its first tabbable element, which must be the current choice.
              tabIndex={props.value === value ? 0 : -1}
              onChange={() => props.onChange(value)}
            />
            {hint === undefined ? (
              label
            ) : (
              <span className="grid w-full self-start py-1.5 text-left whitespace-normal">
                <b>{label}</b> <small className="text-xs font-normal">{hint}</small>
              </span>
            )}
          </label>
        ))}
      </div>
    </fieldset>
  );
}

function NumberField(props: {
  readonly label: string;
  readonly max: number;
  readonly value: string;
  readonly onChange: (value: string) => void;
}): ReactNode {
  return (
    <Field label={props.label} className="flex-1">
      <WholeNumberInput
        max={props.max}
        value={props.value}
        onChange={(event) => props.onChange(event.target.value)}
      />
    </Field>
  );
}

function MachinesField(props: {
  readonly error: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}): ReactNode {
  return (
    <details open={props.value !== "" || props.error !== ""}>
      <GroupLabel as="summary">{menuMessages().newCluster.machines}</GroupLabel>
      <Field
        label={<span className="sr-only">{menuMessages().newCluster.machines}</span>}
        error={props.error}
      >
        <TextArea
          rows={4}
          spellCheck={false}
          placeholder="- { name: gpu-1, cpu: 16, memory: 64Gi, zone: north }"
          value={props.value}
          onChange={(event) => props.onChange(event.target.value)}
        />
      </Field>
    </details>
  );
}

/** The machines as editable YAML, one per line. */
const linesOf = ({ machines = [] }: ClusterConfig): string =>
  machines.map((machine) => `- ${JSON.stringify(machine)}`).join("\n");

/** Rejects if the machine list is invalid. Listed machines replace all others of their role. */
async function withMachines(base: ClusterConfig, lines: string): Promise<ClusterConfig> {
  if (lines.trim() === "") return base;
  const { readConfigText } = await import("../../../../cluster/config-text");
  const read = readConfigText(`machines:\n${lines}`);
  if (!read.ok) throw new Error(read.error);
  const { machines = [], masters, workers } = read.value;
  const isNamed = (role: string): boolean => machines.some((one) => one.role === role);
  const conflict = controlPlaneConflict({ ...base, machines });
  if (conflict) throw new Error(text.scenario.conflicts[conflict]);
  return {
    ...base,
    machines,
    ...(isNamed("master") && { masters }),
    ...(isNamed("worker") && { workers }),
  };
}

const close = (): void => closeLayer("new-cluster");

function NewClusterForm(): ReactNode {
  const config = useCluster((state) => state.config);
  const [masters, setMasters] = useState(String(config.masters));
  const [workers, setWorkers] = useState(String(config.workers));
  const [seed, setSeed] = useState(String(config.seed));
  const [layout, setLayout] = useState(layoutOf(config));
  const [empty, setEmpty] = useState(config.empty === true);
  const [machines, setMachines] = useState(linesOf(config));
  const [errorText, setErrorText] = useState("");
  const isManaged = layout === "managed";
  const chooseLayout = (next: Layout): void => {
    setLayout(next);
    setErrorText("");
    if (next !== "one-machine" && layout !== "one-machine") return;
    const size = next === "one-machine" ? { masters: 1, workers: 0 } : DEFAULT_CONFIG;
    setMasters(String(size.masters));
    setWorkers(String(size.workers));
  };
  const build = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const { machines: _, twin: _twin, empty: _empty, controlPlane: _controlPlane, ...others } = config;
    const base = {
      ...others,
      // The displayed cluster may be a lesson's or a stored one, whose web has no preStop hook.
      ...(others.workload === "web" && { workload: DEFAULT_CONFIG.workload }),
      masters: Number(masters),
      workers: Number(workers),
      seed: Number(seed),
      ...LAYOUTS[layout],
      ...(empty && !isManaged && { empty }),
    };
    try {
      const next = await withMachines(base, machines);
      close();
      select(null);
      recentre();
      attempt(menuMessages().newCluster.create, startSession(next));
    } catch (error) {
      setErrorText(error instanceof Error ? error.message : String(error));
    }
  };
  return (
    <form className="grid gap-3" onSubmit={(event) => void build(event)}>
      <Segments
        legend={menuMessages().newCluster.place}
        className="grid grid-cols-2 gap-1"
        options={LAYOUT_NAMES.map((value) => ({ value, ...menuMessages().newCluster.layouts[value] }))}
        value={layout}
        onChange={chooseLayout}
      />
      <Segments
        legend={
          menuMessages().newCluster[
            isManaged ? "providerMasters" : layout === "one-machine" ? "sharedMasters" : "masters"
          ]
        }
        className="flex gap-1"
        options={MASTER_COUNTS.map((count) => ({ value: String(count), label: String(count) }))}
        value={masters}
        onChange={setMasters}
      />
      <div className="flex gap-2">
        <NumberField
          label={menuMessages().newCluster.workers}
          max={MAX_WORKERS}
          value={workers}
          onChange={setWorkers}
        />
        <NumberField label={menuMessages().newCluster.seed} max={MAX_SEED} value={seed} onChange={setSeed} />
      </div>
      <Field label={menuMessages().newCluster.empty} layout="checkbox">
        <Checkbox
          checked={empty && !isManaged}
          disabled={isManaged}
          onChange={(event) => setEmpty(event.target.checked)}
        />
      </Field>
      {isManaged && <small className="text-mut">{text.scenario.conflicts.empty}</small>}
      <MachinesField value={machines} onChange={setMachines} error={errorText} />
      <Button tone="primary" type="submit">
        {menuMessages().newCluster.create}
      </Button>
    </form>
  );
}

export const NewClusterDialog = (): ReactNode => (
  <PanelDialog title={text.scenario.title} onClose={close}>
    <NewClusterForm />
  </PanelDialog>
);
