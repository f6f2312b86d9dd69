/** Parameter sweeps: builds one scenario for each value of a workload setting, such as its replica count. */
import type { Scene } from "../../scene/model/scene";
import type { WorkloadView } from "../../scene/model/workloads";
import type { WorkloadFault, Knob, Scenario } from "./experiment";

interface KnobSpec {
  /** Whether the knob applies to a workload. */
  readonly of: (workload: WorkloadView) => boolean;
  /** The current value, if known. */
  readonly now?: (workload: WorkloadView) => number | undefined;
  /** Representative values to try. `want` is the desired replica count. */
  readonly values: (want: number) => readonly number[];
  /** The fault to inject. */
  readonly fate: WorkloadFault;
  /** Number of injections, 30 seconds apart. Defaults to 1. */
  readonly times?: number;
  /** Overrides the default duration (µs). Use one minute or a multiple of five, for round axis labels. */
  readonly length?: (want: number) => number;
}

const MINUTE = 60e6;

const hasReplicas = ({ kind }: WorkloadView): boolean => kind === "Deployment" || kind === "StatefulSet";

/** All counts up to `want`; above five, only 0, 1, half and the top three. */
const upTo = (want: number): readonly number[] =>
  want <= 5
    ? Array.from({ length: want + 1 }, (_, i) => i)
    : [0, 1, Math.floor(want / 2), want - 2, want - 1, want];

/** Reads the current value from the view. The knob does not apply to workloads without the field. */
const fromInputField = (knob: keyof NonNullable<WorkloadView["given"]>): Pick<KnobSpec, "of" | "now"> => ({
  of: (workload) => workload.given?.[knob] !== undefined,
  now: (workload) => workload.given?.[knob],
});

const KNOB_SPECS: Readonly<Record<Knob, KnobSpec>> = {
  replicas: { of: hasReplicas, now: ({ want }) => want, values: () => [1, 2, 3, 4, 6, 8], fate: "lost" },
  tolerationSeconds: {
    ...fromInputField("tolerationSeconds"),
    values: () => [0, 30, 60, 120, 600],
    fate: "lost",
  },
  // A rollout finishes within a minute.
  maxUnavailable: {
    of: ({ kind }) => kind === "Deployment",
    values: () => [0, 25, 50, 75, 100],
    fate: "renewed",
    length: () => MINUTE,
  },
  minAvailable: {
    of: hasReplicas,
    now: (workload) => workload.given?.minAvailable,
    values: upTo,
    fate: "replaced",
    // Sequential evictions take 10 s each.
    length: (want) => (want <= 5 ? MINUTE : Math.ceil(want / 25) * 5 * MINUTE),
  },
  periodSeconds: {
    ...fromInputField("periodSeconds"),
    values: () => [1, 5, 10, 30, 60],
    fate: "hung",
    length: () => 5 * MINUTE,
  },
  terminationGracePeriodSeconds: {
    ...fromInputField("terminationGracePeriodSeconds"),
    values: () => [1, 10, 30, 60, 120],
    fate: "hung",
    length: () => 5 * MINUTE,
  },
  averageUtilization: {
    ...fromInputField("averageUtilization"),
    values: () => [20, 40, 60, 80, 95],
    fate: "rushed",
    times: 6,
    length: () => 5 * MINUTE,
  },
};

/** Lists the workloads that a knob applies to, user workloads first. */
export function workloadsWith(knob: Knob, workloads: Scene["workloads"]): readonly string[] {
  return Object.values(workloads)
    .filter((workload) => KNOB_SPECS[knob].of(workload) && workload.reallyReady > 0)
    .sort((a, b) => Number(a.system) - Number(b.system) || (a.id < b.id ? -1 : 1))
    .map(({ id }) => id);
}

/** Returns one scenario per value, in order, plus the unchanged baseline. `view` is the workload in the scene. */
export function knobScenarios(knob: Knob, workload: string, view?: WorkloadView): readonly Scenario[] {
  const { values, fate, times = 1, length } = KNOB_SPECS[knob];
  const now = view && KNOB_SPECS[knob].now?.(view);
  const want = view?.want ?? 1;
  const scenarioFor = (value: number | undefined): Scenario => ({
    id: `${knob} ${value ?? "now"}`,
    what: { key: "set", knob, workload, fate, ...(value !== undefined && { value }) },
    only: [workload],
    ...(value === now ? { isNow: true } : { first: { knob, workload, value: value ?? 0 } }),
    ...(length !== undefined && { length: length(want) }),
    steps: Array.from({ length: times }, (_, i) => ({ after: (i * MINUTE) / 2, befalls: workload, fate })),
  });
  if (now === undefined) return [scenarioFor(undefined), ...values(want).map(scenarioFor)];
  return [...new Set([...values(want), now])].sort((a, b) => a - b).map(scenarioFor);
}
