/** Decides which container failures a recorded model gap explains. Every other failure is a finding. */
import { sourceOf } from "../../../scene/source";
import { whyPod } from "../../../scene/why/pod";
import { containersAwaitingLiveness } from "../../../scene/why/probes";
import { workloadOf } from "../../../cluster/diagnosis/workload";
import { resolvePath } from "../../../shared/text/path";
import type { Pod } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { ContainerRun, RecentRuns, RecordedGap } from "../../../cluster/container-runs";
import { UNKNOWN } from "../../../engine/twin/repair/missing-references";
import { containersOf } from "../../../engine/twin/repair/templates";
import { isInProgramFolder, mayHaveFile, mayHaveProgram } from "./image-contents";
import { containerKey, isProjected, mountedObjects, objectIds, runsOnce, volumesOfStubs } from "./stubs";
import type { DeclaredContainer, StubReason, Stubs } from "./stubs";
import { withUsedInputs } from "./used-inputs";

export interface FailureContext {
  readonly cluster: Cluster;
  readonly containers: readonly DeclaredContainer[];
  readonly stubs: Stubs;
  /** Ids of the generated objects. */
  readonly generated: ReadonlySet<string>;
  /** Ids of objects whose pods are not simulated, such as the Services of an operator. */
  readonly excused: ReadonlySet<string>;
}

/**
 * @param failed ids of the workloads that do not work
 * @returns the additional stubs that the recorded gaps allow
 */
export function explainFailures(
  context: FailureContext,
  runs: Iterable<RecentRuns>,
  failed: ReadonlySet<string>,
): Stubs {
  const { cluster, containers, stubs } = context;
  const explained = new Map<string, StubReason>();
  const unexplained = new Set<string>();
  for (const recent of runs) {
    const { sandbox, config } = recent.latest;
    if (config.spec === undefined) continue;
    const { namespace, name } = sandbox;
    const key = containerKey(namespace, config.spec.container);
    const metadata = { namespace, name, ownerReferences: config.spec.owners };
    const workload = workloadOf(cluster.recorded, { metadata });
    const candidates = containers.filter((one) => one.key === key);
    const declared = candidates.find((one) => one.workload === workload) ?? candidates[0];
    if (declared === undefined || stubs.has(key)) continue;
    const pod = cluster.recorded.pods.get(`${namespace}/${name}`);
    const failsLiveness =
      pod !== undefined &&
      (containersAwaitingLiveness(cluster, pod).includes(config.name) || lacksLivenessProgram(recent.latest));
    if (!failsLiveness && !(failed.has(workload) && isFailing(declared, recent, pod))) continue;
    const reason = isBlockedByPolicy(cluster, pod)
      ? undefined
      : explain(context, declared, completeRun(recent));
    if (reason === undefined) unexplained.add(key);
    else explained.set(key, reason);
  }
  // A stub replaces all containers with its key, and must not hide the failure of another.
  return new Map([...explained].filter(([key]) => !unexplained.has(key)));
}

function isFailing(
  declared: DeclaredContainer,
  { latest, previous }: RecentRuns,
  pod: Pod | undefined,
): boolean {
  if (runsOnce(declared)) return latest.shim?.process?.exited.value?.code !== 0;
  if (pod === undefined) return false;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  const status = [...initContainerStatuses, ...containerStatuses].find(
    ({ name }) => name === latest.config.name,
  );
  return previous !== undefined || hasEndedItself(latest) || status?.ready !== true;
}

/** The kubelet discards a probe that it cannot start, so the container only appears to pass it. */
function lacksLivenessProgram({ config, gaps }: ContainerRun): boolean {
  const [program] = config.spec?.container.livenessProbe?.exec?.command ?? [];
  return [...gaps.values()].some(({ kind, subject }) => kind === "program" && subject === program);
}

const hasEndedItself = ({ shim }: ContainerRun): boolean =>
  shim === undefined || (shim.process?.alive === false && !shim.term.settled);

/** The latest run may not have reached the point of failure. */
const completeRun = ({ latest, previous }: RecentRuns): ContainerRun =>
  hasEndedItself(latest) ? latest : (previous ?? latest);

function isBlockedByPolicy(cluster: Cluster, pod: Pod | undefined): boolean {
  const source = sourceOf(cluster, undefined);
  if (source === undefined || pod === undefined) return false;
  return whyPod(source, pod).reasons.some(({ key }) => key === "stopped");
}

/** The last gap whose result the container used decides. Without one, only unknown input can explain a failure. */
function explain(
  context: FailureContext,
  declared: DeclaredContainer,
  run: ContainerRun,
): StubReason | undefined {
  const exit = run.shim?.process?.exited.value;
  if (exit?.reason === "OOMKilled") return undefined;
  const ended = hasEndedItself(run);
  const gaps = [...run.gaps.values()].filter(({ inExec }) => !ended || inExec !== true);
  const real: RecordedGap[] = [];
  for (const gap of gaps) if (isUnmodelled(context, declared, gap, real)) real.push(gap);
  // In `server; echo done` the real program would not have returned.
  const isUsed = ({ ignored, kind }: RecordedGap): boolean =>
    !ignored || (kind === "program" && (!ended || exit?.code === 0) && !runsOnce(declared));
  // A connection within the cluster, or an installed package, is no failure by itself.
  const last = gaps.findLast(
    (gap) => isUsed(gap) && gap.kind !== "package" && (gap.kind !== "address" || real.includes(gap)),
  );
  if (last !== undefined && real.includes(last)) return last;
  const isPlaceholder = last?.subject.split(/[./]/).includes(UNKNOWN) === true || last?.subject === "";
  if (last !== undefined && !isPlaceholder) return undefined;
  return run.shim !== undefined && (ended || runsOnce(declared))
    ? unknownInput(context, declared, run)
    : undefined;
}

function unknownInput(
  { generated, stubs }: FailureContext,
  declared: DeclaredContainer,
  { inputs }: ContainerRun,
): StubReason | undefined {
  const { namespace } = declared;
  const container = withUsedInputs(declared.container, inputs);
  const { env = [], envFrom = [] } = container;
  const object = [
    ...mountedObjects({ ...declared, container }),
    ...envFrom.flatMap(({ configMapRef, secretRef }) =>
      objectIds(namespace, configMapRef?.name, secretRef?.name),
    ),
    // A single key has a placeholder value, which is enough for a server to start.
    ...(runsOnce(declared) ? env : []).flatMap(({ valueFrom }) =>
      objectIds(namespace, valueFrom?.configMapKeyRef?.name, valueFrom?.secretKeyRef?.name),
    ),
  ].find((id) => generated.has(id));
  if (object !== undefined) return { kind: "generated", subject: object };
  const volume = volumesOfStubs(declared, stubs).find(
    (name) => container.volumeMounts?.some((mount) => mount.name === name) === true,
  );
  return volume === undefined ? undefined : { kind: "volume", subject: volume };
}

/** False if a real cluster would behave in the same way. @param earlier the run's real gaps before this one */
function isUnmodelled(
  context: FailureContext,
  declared: DeclaredContainer,
  { kind, subject }: RecordedGap,
  earlier: readonly RecordedGap[],
): boolean {
  const { image = "", workingDir = "/" } = declared.container;
  switch (kind) {
    case "program":
      if (earlier.some((gap) => gap.kind === "package") || mayHaveProgram(image, subject)) return true;
      if (!subject.includes("/") || isInProgramFolder(subject)) return false;
      return mayExist(context, declared, resolvePath(workingDir, subject), earlier);
    case "file":
      return mayExist(context, declared, subject, earlier);
    case "host":
      return isExternalName(context.cluster, declared.namespace, subject);
    case "address":
      return isExternalAddress(context, subject);
    default:
      return true;
  }
}

function mayExist(
  { stubs, generated }: FailureContext,
  declared: DeclaredContainer,
  path: string,
  earlier: readonly RecordedGap[],
): boolean {
  const { pod, container } = declared;
  const { image = "", workingDir = "/", volumeMounts = [] } = container;
  const [mount] = volumeMounts
    .filter(({ mountPath }) => `${path}/`.startsWith(`${resolvePath("/", mountPath)}/`))
    .toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  // A command that could not run here may have created the file.
  const mayBeOutput = earlier.length > 0;
  if (mount === undefined) {
    const isScratch = path.startsWith("/tmp/") || resolvePath(path, "..") === resolvePath("/", workingDir);
    return (mayBeOutput && isScratch) || mayHaveFile(image, path);
  }
  const volume = pod.volumes?.find(({ name }) => name === mount.name);
  if (isProjected(volume)) {
    const sources = mountedObjects({ ...declared, container: { ...container, volumeMounts: [mount] } });
    return sources.some((id) => generated.has(id));
  }
  if (mayBeOutput || volumesOfStubs(declared, stubs, containersOf(pod)).includes(mount.name)) return true;
  // Disks and host paths are empty here, and may hold data in a real cluster.
  return volume?.emptyDir === undefined && runsOnce(declared);
}

/** False for a name of a Service or pod that the manifests should have brought. */
function isExternalName({ recorded }: Cluster, ownNamespace: string, name: string): boolean {
  const pods = [...recorded.pods.values()];
  const labels = name.replace(/\.$/, "").split(".");
  // A pod's name under a Service.
  if (labels[3] === "svc" || (labels.length > 1 && pods.some(({ metadata }) => metadata.name === labels[0])))
    labels.shift();
  const [service, namespace = ownNamespace, zone = "svc"] = labels;
  if (recorded.services.get(`${namespace}/${service}`)?.spec.type === "ExternalName") return true;
  const isSimulated =
    namespace === ownNamespace || pods.some(({ metadata }) => metadata.namespace === namespace);
  return zone !== "svc" || !isSimulated;
}

function isExternalAddress(
  { cluster: { recorded, kernel }, excused }: FailureContext,
  address: string,
): boolean {
  for (const { metadata, spec } of recorded.services.values()) {
    const key = `${metadata.namespace}/${metadata.name}`;
    if (spec.clusterIP === address)
      return excused.has(`Service/${key}`) || (spec.selector === undefined && key !== "default/kubernetes");
  }
  return !(
    address.startsWith("127.") ||
    [...kernel.network.hosts.values()].some(({ ip }) => ip === address) ||
    [...recorded.pods.values()].some(({ status }) => status.podIP === address)
  );
}
