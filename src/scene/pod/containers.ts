import { isPodTerminal } from "../../kubernetes/api/objects/meta";
import type { Container, ContainerStatus, Pod } from "../../kubernetes/api/types";
import { restartDecision } from "../../cluster/diagnosis/pod";
import type { ContainerRecord, LocalCall, PodRecord, PodVersion } from "../../cluster/pod-records/pod-record";
import { ANY_PORT } from "../../machine/kernel/listener";
import type { Micros } from "../../machine/kernel/time";
import { desiredResources } from "../../kubernetes/node/kubelet/containers/container-resources";
import { isSidecar } from "../../kubernetes/node/kubelet/pods/pod-kind";
import { ContainerTimeline } from "./container-timeline";
import { filePlacesOf, type LastingLog } from "./files";
import { memoryCurveOf } from "./memory-curve";
import { probeLanesOf } from "./probes";
import { missingSettingsOf, settingsOf, storedSettingsOf } from "./settings";
import type { StoredAt } from "./setting-sources";
import type { ContainerRole, PodContainer, ReportedState } from "./types";

const MAX_SETTINGS = 100;

type ContainerWithRole = readonly [Container, ContainerRole];

/** Lists a pod's containers in the order in which they start. */
export function containerSpecsOf({ spec }: Pod): ContainerWithRole[] {
  return [
    ...(spec.initContainers ?? []).map((one): ContainerWithRole => [
      one,
      isSidecar(one) ? "sidecar" : "init",
    ]),
    ...spec.containers.map((one): ContainerWithRole => [one, "container"]),
    ...(spec.ephemeralContainers ?? []).map((one): ContainerWithRole => [one, "ephemeral"]),
  ];
}

export function containersOf(
  podRecord: PodRecord,
  { pod, isGone }: PodVersion,
  time: Micros,
  stored: StoredAt,
  lastingLog: LastingLog,
  revealed: readonly string[] = [],
): PodContainer[] {
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status;
  const statuses = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
  const hasVolumes = !isGone && !isPodTerminal(pod);
  return containerSpecsOf(pod).map(([container, role]): PodContainer => {
    const { name, image = "" } = container;
    const record = podRecord.containers.get(name);
    const { actual, spans, exits, restarts, run } = new ContainerTimeline(record?.events.until(time) ?? []);
    const status = statuses.find((one) => one.name === name);
    const reported = status && !isGone ? reportedStateOf(status) : undefined;
    const samples = record?.samples.until(time) ?? [];
    const sample = run && samples.at(-1);
    const ports = (sample?.ports ?? [])
      .filter((port) => typeof port === "number")
      .filter((port) => port !== ANY_PORT);
    // During a resize, the status has the values in effect.
    const resources = desiredResources(run && status?.resources ? status : container);
    const exit = role === "ephemeral" ? undefined : exits.at(-1);
    const input = { pod, record: podRecord, container, time, stored, revealed };
    const settings = run ? settingsOf(input) : actual.kind === "blocked" ? missingSettingsOf(input) : [];
    return {
      name,
      role,
      image,
      actual,
      reported,
      differs:
        reported !== undefined &&
        (run?.isHung === true || (reported.state === "running") !== (run !== undefined)),
      isLeaking: run?.isLeaking === true,
      restarts: restarts ?? status?.restartCount ?? 0,
      ports: [...new Set(ports)].toSorted((a, b) => a - b),
      cpu: {
        used: sample?.cpu,
        request: resources.cpuRequest || undefined,
        limit: resources.cpuLimit || undefined,
      },
      memory: {
        used: sample?.memory,
        request: resources.memoryRequest || undefined,
        limit: resources.memoryLimit || undefined,
      },
      memoryCurve: memoryCurveOf(samples, exits, time),
      calls: run ? callsOf(record, run.startedAt, time) : [],
      figures: samples.at(-1)?.isStandIn ? "assumed" : "modelled",
      spans,
      exits,
      restart: exit && restartDecision(pod, container, exit.code),
      probes: probeLanesOf(container, record, run?.startedAt, time),
      settings: settings.slice(0, MAX_SETTINGS),
      settingCount: settings.length,
      storedSettings: run ? [] : storedSettingsOf(input).slice(0, MAX_SETTINGS),
      filePlaces: filePlacesOf(input, run || hasVolumes ? record : undefined, run !== undefined, lastingLog),
    };
  });
}

function callsOf(record: ContainerRecord | undefined, from: Micros, time: Micros): LocalCall[] {
  const calls = record?.calls.until(time).filter(({ at }) => at >= from) ?? [];
  return [...new Map(calls.map(({ to, address, isOk }) => [to, { to, address, isOk }])).values()];
}

function reportedStateOf({ state = {}, ready, restartCount }: ContainerStatus): ReportedState {
  const { running, terminated, waiting } = state;
  const { reason, message } = terminated ?? waiting ?? {};
  return {
    state: running ? "running" : terminated ? "terminated" : "waiting",
    reason,
    message,
    exitCode: terminated?.exitCode,
    ready,
    restarts: restartCount,
  };
}
