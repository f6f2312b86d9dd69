/** Time series storage. A series stores only changes; other samples are derived from the scrape times. */
import { MINUTE, type Micros } from "../kit/kernel";
import { compareText } from "../kit/shared";

export type Labels = Readonly<Record<string, string>>;

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

export type Point = readonly [at: Micros, value: number];

export interface Series {
  readonly labels: Labels;
  readonly points: readonly Point[];
}

/** An invalid query or configuration. */
export class Refusal extends Error {}
/** Input that may be valid but is not modeled. */
export class Beyond extends Refusal {
  readonly what: string;

  constructor(what: string) {
    super(`${what}: not modelled in Kubarium`);
    this.what = what;
  }
}

/** Limits the length of generated labels, which rules can double on every evaluation. */
export function bounded(text: string): string {
  if (text.length > 10_000) throw new Beyond("labels of more than 10000 characters");
  return text;
}

const WINDOW: Micros = 65 * MINUTE;
/** The lookback delta for instant queries. */
const LOOKBACK: Micros = 5 * MINUTE;

/** Sorts labels and drops empty ones, which are equivalent to absent labels. */
export const tidy = (labels: Labels, keeps: (name: string) => boolean = () => true): Labels =>
  Object.fromEntries(
    Object.entries(labels)
      .filter(([name, value]) => value !== "" && keeps(name))
      .toSorted(([a], [b]) => compareText(a, b)),
  );

/** `up{job="node"}` */
export function textOf({ __name__: name = "", ...labels }: Labels): string {
  const pairs = Object.entries(tidy(labels)).map(([key, value]) => `${key}=${JSON.stringify(value)}`);
  return pairs.length === 0 && name !== "" ? name : `${name}{${pairs.join(", ")}}`;
}

interface Kept {
  readonly labels: Labels;
  /** An undefined value is a staleness marker. */
  readonly changes: (readonly [at: Micros, value: number | undefined])[];
  seen: Micros;
}

/** The series of one target or rule. */
interface Source {
  readonly times: Micros[];
  readonly series: Map<string, Kept>;
}

export class Store {
  readonly #sources = new Map<string, Source>();
  readonly #keys = new WeakMap<Labels, string>();
  #forgottenUntil = -Infinity;

  /** Records a source's samples, and marks its missing series as stale. */
  add(name: string, now: Micros, samples: readonly Sample[]): void {
    const source: Source = this.#sources.get(name) ?? { times: [], series: new Map() };
    this.#sources.set(name, source);
    source.times.push(now);
    for (const { labels, value } of samples) {
      let key = this.#keys.get(labels);
      if (key === undefined) this.#keys.set(labels, (key = textOf(labels)));
      let kept = source.series.get(key);
      if (kept === undefined) source.series.set(key, (kept = { labels, changes: [], seen: -1 }));
      if (kept.seen !== now && !Object.is(kept.changes.at(-1)?.[1], value)) kept.changes.push([now, value]);
      kept.seen = now;
    }
    for (const { seen, changes } of source.series.values())
      if (seen !== now && changes.at(-1)?.[1] !== undefined) changes.push([now, undefined]);
  }

  /** Drops samples outside the retention window. */
  trim(now: Micros): void {
    const limit = now - WINDOW;
    for (const [name, { times, series }] of this.#sources) {
      if ((times[0] ?? 0) > limit) continue;
      this.#forgottenUntil = limit;
      times.splice(0, times.findLastIndex((at) => at <= limit) + 1);
      if (times.length === 0) this.#sources.delete(name);
      for (const [key, { changes, seen }] of series) {
        if (seen <= limit) series.delete(key);
        else
          changes.splice(
            0,
            changes.findLastIndex(([at]) => at <= limit),
          );
      }
    }
  }

  get size(): number {
    return [...this.#sources.values()].reduce((sum, { series }) => sum + series.size, 0);
  }

  *labels(): Generator<Labels> {
    for (const { series } of this.#sources.values()) for (const { labels } of series.values()) yield labels;
  }

  /** Selects the samples in the range ending at `to`, or the latest sample if `span` is omitted. */
  select(fits: (labels: Labels) => boolean, to: Micros, span?: Micros): readonly Series[] {
    const from = to - (span ?? LOOKBACK);
    if (from < this.#forgottenUntil) throw new Beyond("samples older than an hour");
    const found = new Map<string, Series>();
    for (const { times, series } of this.#sources.values()) {
      const last = times.findLastIndex((at) => at <= to);
      const meant = times
        .slice(span === undefined ? Math.max(0, last) : 0, last + 1)
        .filter((at) => at > from);
      for (const [key, { labels, changes }] of meant.length === 0 ? [] : series) {
        if (!fits(labels)) continue;
        const points = [...(found.get(key)?.points ?? [])];
        let next = 0;
        for (const at of meant) {
          while ((changes[next]?.[0] ?? Infinity) <= at) next++;
          const value = changes[next - 1]?.[1];
          if (value !== undefined) points.push([at, value]);
        }
        if (points.length > 0) found.set(key, { labels, points: points.toSorted(([a], [b]) => a - b) });
      }
    }
    return [...found].toSorted(([a], [b]) => compareText(a, b)).map(([, series]) => series);
  }
}
