import type { Container } from "../../kubernetes/api/types";
import type { ContainerRecord, ProbeSeries, Timed } from "../../cluster/pod-records/pod-record";
import { SECOND, type Micros } from "../../machine/kernel/time";
import type { ProbeLane, ProbeResult, ProbeType } from "./types";

const TYPES: readonly ProbeType[] = ["startup", "readiness", "liveness"];
/** Limits the response size, because one series can represent days of probe results. */
const MAX_RESULTS = 360;

/** @param startedAt the start of the container's current run, if it runs */
export function probeLanesOf(
  container: Container,
  record: ContainerRecord | undefined,
  startedAt: Micros | undefined,
  time: Micros,
): ProbeLane[] {
  return TYPES.flatMap((type): ProbeLane[] => {
    const probe = container[`${type}Probe`];
    if (probe === undefined) return [];
    const log = record?.probes.get(type);
    const newest = newestResults(log?.until(time) ?? [], time, MAX_RESULTS + 1);
    const results = newest.slice(-MAX_RESULTS);
    const last = results.at(-1);
    const lane: ProbeLane = {
      type,
      period: (probe.periodSeconds ?? 10) * SECOND,
      failureThreshold: probe.failureThreshold ?? 3,
      successThreshold: probe.successThreshold ?? 1,
      results,
      failures: last?.ok === false && last.at >= (startedAt ?? Infinity) ? last.count : 0,
      recordsFrom: newest.length > MAX_RESULTS ? results[0]?.at : log?.truncatedAt,
    };
    return [lane];
  });
}

function newestResults(series: readonly Timed<ProbeSeries>[], time: Micros, limit: number): ProbeResult[] {
  const results: ProbeResult[] = [];
  for (const { at, ok, count, period, length } of series.toReversed()) {
    const last = Math.min(length - 1, Math.floor((time - at) / period));
    for (let i = last; i >= 0 && results.length < limit; i--)
      results.push({ at: at + i * period, ok, count: count + i });
  }
  return results.toReversed();
}
