/** Sums the call counters into one edge for each caller and target. */
import type { TraceRequest } from "../../shared/contracts/request-trace";
import { at, textIn } from "../../shared/data/record";
import { compareText } from "../../shared/text/compare";
import { isPodReady } from "../../kubernetes/api/objects/meta";
import { usesNodeResolver } from "../../cluster/diagnosis/calls";
import { HISTORY_SECONDS, WINDOW_SECONDS, type CallSeries } from "../../cluster/traffic/call-counter";
import { aliasChain } from "./aliases";
import type { Inventory, EdgeEnds } from "./inventory";
import { denialOf } from "./denial";
import type { CallEdge, PodResult } from "./types";

/** The most recent part of the window, which determines whether an edge is still failing. */
const LATEST_SECONDS = 3;
/** How long an idle edge is retained, so that an outage or a slow client does not change the layout. */
const IDLE_SECONDS = 600;
/** How long an idle edge to an unknown name or a deleted object is retained. */
const DANGLING_IDLE_SECONDS = 30;

/**
 * Counts the calls in the whole seconds before `end`. Excludes the current second, so that past and live views agree.
 */
export function countOf(all: readonly CallSeries[], end: number, seconds: number): number {
  let sum = 0;
  for (const { counts, firstSecond, lastSecond } of all) {
    const start = Math.max(end - seconds, firstSecond, lastSecond - HISTORY_SECONDS + 1);
    for (let second = start; second < end && second <= lastSecond; second++)
      sum += counts[second % HISTORY_SECONDS] ?? 0;
  }
  return sum;
}

/** Prefers the pod that made the call, because a fault may affect only that one. */
function senderOf({ ends }: CallSeries, inventory: Inventory): string | undefined {
  if (ends.pod === undefined) return ends.caller;
  const running = inventory.pods.get(ends.caller)?.filter(({ status }) => status.phase === "Running") ?? [];
  const names = (running.some(isPodReady) ? running.filter(isPodReady) : running).map(
    ({ metadata }) => `${metadata.namespace}/${metadata.name}`,
  );
  return names.includes(ends.pod) ? ends.pod : names.sort(compareText)[0];
}

/**
 * Builds an example request. If the call failed before it had a request or port, uses those of the edge's other calls.
 */
function requestLike(
  series: CallSeries,
  others: readonly CallSeries[],
  target: string,
  inventory: Inventory,
): TraceRequest | undefined {
  const from = senderOf(series, inventory);
  if (from === undefined) return undefined;
  const port =
    series.port ||
    (others.find((other) => other.port > 0)?.port ?? inventory.nodes.get(target)?.ports?.[0]?.port ?? 80);
  const { request, isTls, isConnectOnly } =
    [series, ...others].find((other) => other.port === port && other.request) ?? series;
  const siteName = from === "users" ? textIn(at(request, "headers"), "host").replace(/:\d+$/, "") : "";
  const host = siteName || (series.ends.target.includes("/") ? series.ip : series.ends.target);
  // Other methods and protocols cannot be repeated safely, so only their connection is tested.
  if (isConnectOnly || textIn(request, "method") !== "GET") return { from, url: `tcp://${host}:${port}` };
  const origin = isTls ? `https://${host}:${port}` : `http://${host}${port === 80 ? "" : `:${port}`}`;
  return { from, url: origin + textIn(request, "path") };
}

/**
 * The stage at which a call failed: no DNS server responded (0), no connection was made (1), no response arrived (2),
 * or the response was an error (3). An unknown name is stage 1: DNS works, and there is no target to connect to.
 */
function stageOf({ failure }: CallSeries): number {
  if (failure === "no-dns") return 0;
  return typeof failure === "number" || failure === "rejected" ? 3 : failure === "timeout" ? 2 : 1;
}

export const endsOf = ({ ends, port, request }: CallSeries, inventory: Inventory): EdgeEnds =>
  inventory.endsOf(ends, port, request);

const resultsOf = (all: readonly CallSeries[], end: number): PodResult[] =>
  all
    .flatMap(({ servers, failure, rejection }) =>
      servers
        .filter(({ firstSecond, lastSecond }) => firstSecond < end && lastSecond >= end - WINDOW_SECONDS)
        .map((period) => ({ ...period, failure, rejection })),
    )
    .sort((a, b) => b.firstSecond - a.firstSecond || compareText(a.pod, b.pod))
    .map(({ pod, failure, path, rejection }) => ({ pod, failure, path, ...(rejection && { rejection }) }));

/** A client may test its server's port before each login. Those tests do not make rejected logins a partial failure. */
const withoutPortTests = (all: readonly CallSeries[], end: number): readonly CallSeries[] =>
  all.some((series) => series.rejection && countOf([series], end, WINDOW_SECONDS) > 0)
    ? all.filter(({ isConnectOnly }) => !isConnectOnly)
    : all;

function edgeOf(all: readonly CallSeries[], inventory: Inventory, end: number): CallEdge | undefined {
  const moreFrequent = (a: CallSeries, b: CallSeries, seconds: number): number =>
    countOf([b], end, seconds) - countOf([a], end, seconds);
  const ranked = all.toSorted(
    (a, b) =>
      moreFrequent(a, b, LATEST_SECONDS) ||
      moreFrequent(a, b, WINDOW_SECONDS) ||
      b.firstSecond - a.firstSecond ||
      compareText(`${a.failure}`, `${b.failure}`),
  );
  const failures = ranked.filter((series) => series.failure && countOf([series], end, WINDOW_SECONDS) > 0);
  // If all calls fail, report the failure at the latest stage, since no call gets past it.
  const isPartial = countOf(failures, end, LATEST_SECONDS) < countOf(all, end, LATEST_SECONDS);
  if (!isPartial) failures.sort((a, b) => stageOf(b) - stageOf(a));
  const example = failures[0] ?? ranked[0];
  if (example === undefined) return undefined;
  const { from, to, rule } = endsOf(example, inventory);
  const total = countOf(all, end, WINDOW_SECONDS);
  const idleLimit =
    inventory.nodes.has(from) && inventory.nodes.has(to) ? IDLE_SECONDS : DANGLING_IDLE_SECONDS;
  if (total === 0 && countOf(all, end, idleLimit) === 0) return undefined;
  const failed = countOf(failures, end, WINDOW_SECONDS);
  const hasRecovered = countOf(failures, end, LATEST_SECONDS) === 0 && countOf(all, end, LATEST_SECONDS) > 0;
  // Steady traffic that began within the window is averaged over its own duration.
  const age = end - Math.min(...all.map(({ firstSecond }) => firstSecond));
  const state = total === 0 ? "idle" : failed === 0 ? "ok" : hasRecovered ? "recovered" : "failing";
  const onward = aliasChain(inventory.nodes, to).slice(1);
  return {
    from,
    to,
    ...(onward.length > 0 && { onward }),
    rule,
    total,
    failed,
    perSecond: total / (total > age ? Math.min(age, WINDOW_SECONDS) : WINDOW_SECONDS),
    failure: failures[0]?.failure,
    port: example.port,
    ...(state === "failing" && isPartial && { isPartial }),
    ...(failures[0]?.failure === "no-dns" &&
      inventory.pods.get(from)?.some(usesNodeResolver) && { usesNodeDns: true }),
    state,
    request: requestLike(example, ranked, to, inventory),
    results: state === "failing" ? resultsOf(ranked, end) : undefined,
    ...(inventory.nodes.get(to)?.type === "headless" && {
      reachedPods: resultsOf(ranked, end).map(({ pod }) => pod),
    }),
    denial: state === "failing" ? denialOf(example, onward.at(-1) ?? to, inventory) : undefined,
  };
}

export function edgesOf(series: Iterable<CallSeries>, inventory: Inventory, second: number): CallEdge[] {
  const started = [...series].filter(({ firstSecond }) => firstSecond < second);
  const keyOf = ({ from, to }: EdgeEnds): string => `${from} ${to}`;
  return [...Map.groupBy(started, (one) => keyOf(endsOf(one, inventory)))]
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([, all]) => edgeOf(withoutPortTests(all, second), inventory, second) ?? []);
}
