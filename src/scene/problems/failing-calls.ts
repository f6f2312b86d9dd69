/** Lists the calls between pods that keep failing, unless another problem explains them. */
import type { Cluster } from "../../cluster/cluster";
import {
  blameCaller,
  diagnoseDenial,
  diagnoseDns,
  diagnoseServiceCall,
  foreignResolver,
  isDeliberateDenial,
} from "../../cluster/diagnosis/calls";
import type { Diagnosis } from "../../cluster/diagnosis/diagnosis";
import { fieldWithHost } from "../../cluster/diagnosis/lookup-links";
import { serviceByName } from "../../cluster/diagnosis/service-names";
import { rejectedLogin } from "../../cluster/diagnosis/rejected-login";
import { selectedPods } from "../../cluster/diagnosis/service";
import { templateOwnerOf } from "../../cluster/diagnosis/workload";
import type { Recorded } from "../../cluster/recorded";
import { HISTORY_SECONDS, type CallFailure, type CallSeries } from "../../cluster/traffic/call-counter";
import { isPodReady, objectKey } from "../../kubernetes/api/objects/meta";
import type { Pod, Service } from "../../kubernetes/api/types";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { baseName } from "../../shared/text/path";
import type { Problem } from "../model/problems";
import { diagnosisDetails, callerDetails } from "./diagnoses";
import { isCurrent, MIN_FAILING_SECONDS } from "./failed-lookups";
import type { ProblemInput } from "./input";
import { SECOND } from "../../machine/kernel/time";
import { compareText } from "../../shared/text/compare";
import { diagnoseBadPort } from "../../cluster/diagnosis/injected-port";

/** It covers two back-offs of a crashing pod. */
const WINDOW_SECONDS = 11 * 60;
/** Fewer calls to a name that the pod's spec lacks may be a user's experiments with `kubectl exec`. */
const MIN_UNCONFIGURED_CALLS = 6;
/** The time for which a failure without a known cause counts. */
const RECENT_SECONDS = 15;

interface FailingCall {
  readonly series: CallSeries;
  readonly failure: CallFailure;
  readonly pod: Pod;
  readonly service: Service | undefined;
  /** The pods that the call was meant for. */
  readonly targets: readonly Pod[];
}

/** The seconds in which the series had a call, newest first, back to the second `after`. */
function secondsOf({ counts, firstSecond, lastSecond }: CallSeries, after: number): number[] {
  const seconds: number[] = [];
  const first = Math.max(firstSecond, after + 1, lastSecond - WINDOW_SECONDS);
  for (let second = lastSecond; second >= first && seconds.length < MIN_UNCONFIGURED_CALLS; second--)
    if (counts[second % HISTORY_SECONDS]) seconds.push(second);
  return seconds;
}

const isRecent = ({ kernel }: Cluster, { lastSecond }: CallSeries): boolean =>
  kernel.now < (lastSecond + RECENT_SECONDS) * SECOND;

/** @param all the series of one caller and target, ordered by their last call */
function failingCallOf(cluster: Cluster, all: readonly CallSeries[]): FailingCall | undefined {
  const { recorded } = cluster;
  // A client may test the port before each login, or greet the server without one.
  const latest = all.at(-1);
  const series =
    all.findLast((one) => one.rejection && one.lastSecond + 1 >= (latest?.lastSecond ?? 0)) ?? latest;
  const pod = recorded.pods.get(series?.ends.pod ?? "");
  if (!series?.failure || !pod || isInSystemNamespace(pod.metadata) || !isCurrent(cluster, pod, series))
    return undefined;
  const {
    failure,
    ip,
    lastSecond,
    ends: { target, container },
  } = series;
  const seconds = secondsOf(
    series,
    series.rejection ? -1 : (all.findLast((one) => !one.failure)?.lastSecond ?? -1),
  );
  if (lastSecond - (seconds.at(-1) ?? lastSecond) < MIN_FAILING_SECONDS) return undefined;
  if (seconds.length < MIN_UNCONFIGURED_CALLS && !fieldWithHost(recorded, pod, target, container))
    return undefined;
  const named = serviceByName(recorded, pod.metadata.namespace, target);
  const service =
    [...recorded.services.values()].find(({ spec }) => spec.clusterIP === (ip ?? target)) ?? named;
  // Sites outside the cluster are not simulated, and a broken alias is a link.
  if (service?.spec.type === "ExternalName") return undefined;
  const pods = [...recorded.pods.values()];
  const targets = service
    ? selectedPods(service, pods)
    : pods.filter(({ spec, status }) => ip && status.podIP === ip && !spec.hostNetwork);
  return service || targets.length > 0 ? { series, failure, pod, service, targets } : undefined;
}

function diagnosisOf(
  recorded: Recorded,
  { series, failure, pod, service, targets }: FailingCall,
  all: readonly CallSeries[],
): Diagnosis | undefined {
  if (series.rejection) return rejectedLogin(recorded, pod, series.ends, series.rejection);
  if (failure === "no-dns") return diagnoseDns(recorded, pod);
  if (failure === "unknown-host") return foreignResolver(recorded, pod);
  if (failure === "bad-port")
    return service && diagnoseBadPort(recorded, pod, series.ends.container, service);
  if (failure !== "refused" && failure !== "unreachable") return undefined;
  if (!service) return diagnoseDenial(recorded, pod, targets, series.port);
  const found = diagnoseServiceCall(recorded, pod, service, series.port);
  const { caller, target, container } = series.ends;
  // A success at a port that the Service has since lost says nothing.
  const isServed = ({ failure: error, ends, ip, port }: CallSeries): boolean =>
    !error &&
    ends.caller !== caller &&
    ip === series.ip &&
    (service.spec.ports ?? []).some((one) => one.port === port);
  return found?.key === "no-service-port" && (series.port === 0 || all.some(isServed))
    ? blameCaller(recorded, found, pod, target, container)
    : found;
}

/** True if the called pods, their Service or a machine have a problem of their own, which the call only reflects. */
function isExplained(
  { service, targets }: FailingCall,
  owners: ReadonlySet<string>,
  listed: readonly Problem[],
): boolean {
  if (!targets.every(isPodReady)) return true;
  const ids = new Set([
    ...owners,
    ...targets.map(({ metadata }) => metadata.uid),
    service && objectKey(service),
  ]);
  return listed.some(
    ({ key, values, subject: { kind, id }, system }) =>
      ids.has(id) ||
      system ||
      (key === "requests"
        ? owners.has(values.source?.workload ?? "")
        : kind === "host" || kind === "process"),
  );
}

/** The pods of other workloads that have made the same call with success. */
const otherClients = (
  { pods }: Recorded,
  { ends, ip, port }: CallSeries,
  all: readonly CallSeries[],
): Pod[] =>
  all
    .filter((one) => !one.failure && one.ends.caller !== ends.caller && one.ip === ip && one.port === port)
    .flatMap((one) => pods.get(one.ends.pod ?? "") ?? []);

/** @param listed all other problems */
export function failingCallProblems(input: ProblemInput, listed: readonly Problem[]): Problem[] {
  const { cluster } = input;
  const { recorded, callCounter, config } = cluster;
  const ofPods = [...callCounter.series.values()].filter(({ ends }) => ends.pod);
  // A twin's stubs make no real calls.
  if (config.twin !== undefined || !ofPods.some(({ failure }) => failure)) return [];
  const calls = [...Map.groupBy(ofPods, ({ ends }) => `${ends.caller} ${ends.target}`)]
    .toSorted(([a], [b]) => compareText(a, b))
    .flatMap(([, all]) => failingCallOf(cluster, all) ?? []);
  const callers = new Set(
    ofPods.flatMap((one) => (one.failure && isRecent(cluster, one) ? one.ends.caller : [])),
  );
  return calls.flatMap((call): Problem[] => {
    const { series, failure, pod, targets } = call;
    const { caller, target } = series.ends;
    const found = diagnosisOf(recorded, call, ofPods);
    const details = callerDetails(input, pod);
    if (found?.key === "policy-denies" && details.severity === "warning" && isPodReady(pod)) {
      const clients = otherClients(recorded, series, ofPods);
      if (isDeliberateDenial(recorded, pod, targets, found.values.port, clients)) return [];
    }
    const owners = new Set(targets.map((one) => templateOwnerOf(recorded, one).id));
    const failsDeeper = [...owners].some((id) => id !== caller && callers.has(id));
    // Without a cause, a connection that failed earlier may work by now.
    const mayWork = !isRecent(cluster, series);
    // The server may have got the account or the database since.
    if (series.rejection && mayWork && details.severity !== "error") return [];
    if (!found && (failsDeeper || mayWork || isExplained(call, owners, listed))) return [];
    const values = { name: baseName(caller), target: baseName(target), failure };
    return [{ key: "failing-call", values, ...details, ...diagnosisDetails(found) }];
  });
}
