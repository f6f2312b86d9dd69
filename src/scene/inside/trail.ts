/** Traces the user's last action through the components, in causal order. */
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Round } from "../../machine/kernel/round";
import { ROUND_LOG_LIMITS } from "../../machine/kernel/round-log";
import { MINUTE, MS, SECOND } from "../../machine/kernel/time";
import { isSignificantRound, readerOf } from "./readers";
import { isOperatorRequest } from "./request-view";
import type { TrailState } from "./types";

/** A component that becomes active again after this idle time gets another stop. */
const PAUSE = 20 * SECOND;
const MAX_STOPS = 16;
/** Every write passes through these components, so only their first round is a stop. */
const SHOWN_ONCE: ReadonlySet<string> = new Set(["kube-apiserver", "etcd"]);

/** Returns the matching rounds, or all of them if none match. */
export function preferring(rounds: readonly Round[], matches: (round: Round) => boolean): readonly Round[] {
  const found = rounds.filter(matches);
  return found.length > 0 ? found : rounds;
}

export const isUserNamespaceRound = ({ subject }: Round): boolean => !subject.startsWith("kube-system/");

export interface ActionRounds {
  /** The significant rounds caused by the last action. */
  readonly rounds: readonly Round[];
  readonly isFault: boolean;
}

/**
 * A fault's effects come from timeouts and have no causal link to it, so all later rounds count. A shell command is
 * a fault if it changes a machine without calling an API server first.
 * @param age 0 for the last action, 1 for the one before it, and so on
 */
export function roundsOfAction({ rounds: log, trace, network }: Kernel, age = 0): ActionRounds {
  const trail = log?.trails[age];
  if (!log || !trail) return { rounds: [], isFault: false };
  const { fact, type } = trail;
  // The effects of an action can outlast the start of the next ones.
  const rounds = log.trails
    .slice(0, age + 1)
    .toReversed()
    .flatMap((one) => one.rounds);
  const caused = new Set([fact]);
  let touchesMachine = false;
  for (const { id, cause, host } of trace.factsAfter(fact)) {
    if (!caused.has(cause)) continue;
    caused.add(id);
    touchesMachine ||= /master|worker/.test(network.hosts.get(host)?.kind ?? "");
  }
  const all = rounds.filter(isSignificantRound);
  const first = all.find(({ cause }) => caused.has(cause));
  const callsApi = first instanceof RequestRound && isOperatorRequest(first);
  const isFault =
    type === "shell"
      ? touchesMachine && !callsApi
      : !["http", "send-request", "trace-request"].includes(type);
  return { rounds: isFault ? all : all.filter(({ cause }) => caused.has(cause)), isFault };
}

/** The first round of each loop, and its first after each long pause. */
export function stopsAmong(rounds: readonly Round[], pause = PAUSE): readonly Round[] {
  const stops: Round[] = [];
  const lastAt = new Map<string, number>();
  for (const round of preferring(rounds, isUserNamespaceRound)) {
    const { process, loop, at } = round;
    const key = `${process.name} ${loop} ${readerOf(round)?.isRemoval?.(round)}`;
    const last = lastAt.get(key);
    if (last === undefined || (at - last > pause && !SHOWN_ONCE.has(process.name))) stops.push(round);
    lastAt.set(key, at);
  }
  return stops;
}

/**
 * Time after its last stop for which a trail stays open: for a single request, a write, and a fault with
 * tolerations.
 */
const TIMEOUTS = { request: 2 * SECOND, write: MINUTE, fault: 6 * MINUTE };

/** A pod's start takes longer than the control plane's simultaneous reactions, so it is listed after them. */
const POD_START_DELAY = 100 * MS;

function sortTimeOf(round: Round, now: number): number {
  if (readerOf(round)?.isRemoval?.(round)) return round.endedAt ?? now;
  return round.at + (round.process.name === "kubelet" ? POD_START_DELAY : 0);
}

/** Every machine's kube-proxy does the same work, and the map draws only those of workers. */
const isMasterProxy = ({ process: { name, host } }: Round): boolean =>
  name === "kube-proxy" && host.kind === "master";

/** Limits the tour of a scaling operation to nine stops, including the user's action. */
const MAX_SCALE_STOPS = 8;
const SCALING_LOOPS =
  /^(?:deployment|replicaset|statefulset|replicationcontroller|endpointslice)-controller$/;

function isScale(rounds: readonly Round[]): boolean {
  const requests = rounds.filter((round) => round instanceof RequestRound).filter(isOperatorRequest);
  return requests.length > 0 && requests.every(({ info }) => info.subresource === "scale");
}

/** Drops auxiliary controllers first, such as those of volumes, so that the tour still reaches the pod. */
function limitScaleStops(stops: readonly Round[]): readonly Round[] {
  const rank = ({ process, loop }: Round): number =>
    Number(process.name.endsWith("controller-manager") && !SCALING_LOOPS.test(loop));
  return stops
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, MAX_SCALE_STOPS)
    .sort((a, b) => stops.indexOf(a) - stops.indexOf(b));
}

/** @param isUnsettled whether the cluster is still changing, possibly for another reason */
export function trailOf(
  { rounds: log, now }: Kernel,
  { rounds, isFault }: ActionRounds,
  isUnsettled: boolean,
): { readonly stops: readonly Round[]; readonly state: TrailState } {
  const relevant = preferring(
    rounds.filter((round) => !readerOf(round)?.isAside?.(round)),
    (round) => !isMasterProxy(round),
  );
  // A request visits each loop once. A fault has phases, and their writes are incidental.
  const isReaction = ({ process }: Round): boolean => !SHOWN_ONCE.has(process.name);
  // Starting or stopping a component may have no effect yet. Do not mistake an unrelated write for its effect.
  const isStartOrStop = log?.trail?.type === "start-component" || log?.trail?.type === "stop-component";
  const selected = isFault
    ? stopsAmong(isStartOrStop ? relevant.filter(isReaction) : preferring(relevant, isReaction))
    : stopsAmong(relevant, Infinity);
  const limited = !isFault && isScale(relevant) ? limitScaleStops(selected) : selected;
  const stops = limited.toSorted((a, b) => sortTimeOf(a, now) - sortTimeOf(b, now));
  if (stops.length > MAX_STOPS || log?.trail?.rounds.length === ROUND_LOG_LIMITS.trail)
    return { stops: stops.slice(0, MAX_STOPS), state: "cut" };
  const last = stops.at(-1);
  const timeout = TIMEOUTS[isFault ? "fault" : stops.length === 1 && last?.endedAt ? "request" : "write"];
  const idle = now - (last?.endedAt ?? last?.at ?? log?.trail?.at ?? -Infinity);
  // kube-proxy syncs at most once a second, so its stop may come after the workload has settled.
  const awaitsProxy = last?.loop === "endpointslice-controller" && idle < 2 * SECOND;
  const isOpen = awaitsProxy || (isUnsettled && idle < timeout);
  return { stops, state: isOpen ? "open" : "over" };
}
