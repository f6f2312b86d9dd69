/**
 * Resolves the target of `logs`, `exec` and `attach`, a pod or an object with a selector, to pods (kubectl
 * `pkg/polymorphichelpers`, `pkg/util/podutils`).
 */
import { compareText } from "../../../shared/text/compare";
import { parseTime } from "../../../shared/time/time";
import type { Task } from "../../../machine/kernel/task";
import { fail } from "../cli/failure";
import type { Context } from "../context";
import { itemsOf } from "./builder";
import { pathOf, type AnyObject, type Info } from "./info";

export interface Container {
  readonly name: string;
  readonly tty?: boolean;
}

export interface PodObject extends AnyObject {
  readonly spec?: {
    readonly nodeName?: string;
    readonly containers?: readonly Container[];
    readonly initContainers?: readonly Container[];
    readonly ephemeralContainers?: readonly Container[];
  };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly lastTransitionTime?: string;
    }[];
    readonly containerStatuses?: readonly { readonly restartCount?: number }[];
  };
}

/** Returns the object's pod selector, if any. */
export function podSelectorOf({ mapping, object }: Info): string | undefined {
  const selector = ((object?.["spec"] ?? {}) as { selector?: unknown }).selector;
  if (typeof selector !== "object" || selector === null) return undefined;
  switch (mapping.kind) {
    case "Service":
    case "ReplicationController":
      return pairs(selector as Record<string, string>);
    case "Deployment":
    case "ReplicaSet":
    case "StatefulSet":
    case "DaemonSet":
    case "Job":
      return labelSelectorText(selector as LabelSelector);
    default:
      return undefined;
  }
}

interface LabelSelector {
  readonly matchLabels?: Readonly<Record<string, string>>;
  readonly matchExpressions?: readonly { key: string; operator: string; values?: readonly string[] }[];
}

function pairs(labels: Readonly<Record<string, string>>): string {
  return Object.keys(labels)
    .sort(compareText)
    .map((key) => `${key}=${labels[key]}`)
    .join(",");
}

function labelSelectorText({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === "Exists") return key;
    if (operator === "DoesNotExist") return `!${key}`;
    return `${key} ${operator === "In" ? "in" : "notin"} (${values.join(",")})`;
  });
  return [pairs(matchLabels), ...expressions].filter((part) => part !== "").join(",");
}

/** Returns the Go type name used in messages, such as `*v1.ConfigMap`. */
export function goTypeOf({ mapping }: Info): string {
  return `*${mapping.version}.${mapping.kind}`;
}

/** Lists the pods that match a label selector. */
export function* podsBySelector(
  context: Context,
  namespace: string,
  selector: string,
): Task<readonly PodObject[]> {
  const mapping = yield* context.resource("pods");
  const list = yield* context.rest.get<AnyObject>(pathOf(mapping, namespace), { labelSelector: selector });
  return (itemsOf(list) ?? []) as readonly PodObject[];
}

const PHASES: readonly string[] = ["Running", "Unknown", "Pending"];

/** Ranks pods for `logs`, preferring scheduled, running, ready, longer-ready, more-restarted and older pods. */
export function byLogging(a: PodObject, b: PodObject): number {
  const assigned = Number((b.spec?.nodeName ?? "") !== "") - Number((a.spec?.nodeName ?? "") !== "");
  const phase = phaseOf(a) - phaseOf(b);
  const ready = Number(isReady(b)) - Number(isReady(a));
  const since = isReady(a) && isReady(b) ? timeOf(readySince(a)) - timeOf(readySince(b)) : 0;
  const restarts = restartsOf(b) - restartsOf(a);
  const age = timeOf(a.metadata?.creationTimestamp) - timeOf(b.metadata?.creationTimestamp);
  return assigned || phase || ready || since || restarts || age;
}

/** Ranks pods for `attach`, in the reverse of kubectl's ActivePods order. */
export function byActivity(a: PodObject, b: PodObject): number {
  const assigned = Number((b.spec?.nodeName ?? "") !== "") - Number((a.spec?.nodeName ?? "") !== "");
  const phase = phaseOf(a) - phaseOf(b);
  const ready = Number(isReady(b)) - Number(isReady(a));
  const stays =
    deletedAt(b) === 0 || deletedAt(a) === 0 ? deletedAt(a) - deletedAt(b) : deletedAt(b) - deletedAt(a);
  const since = isReady(a) && isReady(b) ? timeOf(readySince(a)) - timeOf(readySince(b)) : 0;
  const restarts = restartsOf(a) - restartsOf(b);
  const age = timeOf(a.metadata?.creationTimestamp) - timeOf(b.metadata?.creationTimestamp);
  return assigned || phase || ready || stays || since || restarts || age;
}

/** Returns the deletion time, or 0 if the pod is not terminating. */
const deletedAt = ({ metadata }: PodObject): number => timeOf(metadata?.deletionTimestamp);

function phaseOf(pod: PodObject): number {
  return Math.max(PHASES.indexOf(pod.status?.phase ?? ""), 0);
}

function isReady(pod: PodObject): boolean {
  return pod.status?.conditions?.some((c) => c.type === "Ready" && c.status === "True") === true;
}

function readySince(pod: PodObject): string | undefined {
  return pod.status?.conditions?.find((c) => c.type === "Ready")?.lastTransitionTime;
}

function timeOf(text: string | undefined): number {
  const time = parseTime(text ?? "");
  return Number.isNaN(time) ? 0 : time;
}

function restartsOf(pod: PodObject): number {
  return Math.max(0, ...(pod.status?.containerStatuses ?? []).map((s) => s.restartCount ?? 0));
}

/** Waits until the object selects a pod, then returns the best pod by `order` and all matching pods. */
export function* firstPodOf(
  context: Context,
  info: Info,
  order: (a: PodObject, b: PodObject) => number,
  timeout: number,
  verb: string,
): Task<{ readonly pod: PodObject; readonly all: readonly PodObject[] }> {
  const selector = podSelectorOf(info);
  if (selector === undefined) throw fail(`${verb}selector for ${goTypeOf(info)} not implemented`);
  const deadline = context.io.process.now + timeout;
  for (;;) {
    const all = [...(yield* podsBySelector(context, info.namespace, selector))].sort(order);
    const [pod] = all;
    if (pod !== undefined) return { pod, all };
    const left = deadline - context.io.process.now;
    if (left <= 0) throw fail("timed out waiting for the condition");
    yield Math.min(left, POLL);
  }
}

const POLL = 500_000;

/** Formats the pod's container names for messages. */
function containerNames(pod: PodObject): string {
  const { containers = [], ephemeralContainers = [], initContainers = [] } = pod.spec ?? {};
  return [
    ...containers.map((c) => c.name),
    ...ephemeralContainers.map((c) => `${c.name} (ephem)`),
    ...initContainers.map((c) => `${c.name} (init)`),
  ].join(", ");
}

/** Returns the pod's init, regular and ephemeral containers, in that order. */
export function containersOf(pod: PodObject): readonly Container[] {
  const { containers = [], ephemeralContainers = [], initContainers = [] } = pod.spec ?? {};
  return [...initContainers, ...containers, ...ephemeralContainers];
}

/** The pod's annotated default container, or `""`. */
export function annotatedContainer(pod: PodObject): string {
  return pod.metadata?.annotations?.["kubectl.kubernetes.io/default-container"] ?? "";
}

/** The named container, or the default if `name` is empty. @throws Failure if the pod has no such container */
export function containerOf(context: Pick<Context, "err">, pod: PodObject, name: string): string {
  const wanted = name || annotatedContainer(pod);
  if (wanted === "") return firstContainer(context, pod);
  if (containersOf(pod).some((c) => c.name === wanted)) return wanted;
  const podName = pod.metadata?.name ?? "";
  throw fail(`container ${wanted} is not valid for pod ${podName} out of: ${containerNames(pod)}`);
}

/** Returns the first container's name, and prints a notice if the pod has several containers. */
export function firstContainer(context: Pick<Context, "err">, pod: PodObject): string {
  const first = pod.spec?.containers?.[0]?.name ?? "";
  if (containersOf(pod).length > 1)
    context.err(`Defaulted container ${JSON.stringify(first)} out of: ${containerNames(pod)}\n`);
  return first;
}
