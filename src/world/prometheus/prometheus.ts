/** The Prometheus server: keeps targets and rules in sync with its files and the cluster. */
import { formatMicroTime } from "../kit/api";
import { MS, SECOND, type Micros, type Process } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import { matchesWildcards, resolvePath, parseWildcards } from "../kit/shared";
import { intervalOf, readConfig, type Config, type Job } from "./config";
import { Discovery } from "./discovery";
import { follow, readRules, type Group } from "./rules";
import { Beyond, Refusal, Store, tidy, type Labels } from "./store";
import { Target } from "./target";

/** The refresh interval for service discovery. */
const DISCOVERY: Micros = 5 * SECOND;

/** Calls `act` periodically while it returns true. The events are quiet, like heartbeats. */
export function repeat(process: Process, first: Micros, interval: Micros, act: () => boolean): void {
  const again = (): void => {
    if (act()) process.after(interval, again, undefined, true);
  };
  process.after(first, again, undefined, true);
}

export class Prometheus {
  readonly store = new Store();
  config: Config = readConfig("");
  groups: readonly Group[] = [];
  targets: ReadonlyMap<string, Target> = new Map();
  dropped: readonly (readonly [job: string, discovered: Labels])[] = [];
  unheeded = new Set<string>();
  isLoaded = false;
  readonly #call: Call;
  readonly #file: string;
  readonly #discovery: Discovery;

  constructor(call: Call, file: string) {
    [this.#call, this.#file] = [call, file];
    this.#discovery = new Discovery(call, (text) => this.log("ERROR", text));
    repeat(call.process, DISCOVERY, DISCOVERY, () => {
      if (this.#discovery.isNew) this.#discover();
      return true;
    });
    repeat(call.process, 60 * SECOND, 60 * SECOND, () => (this.store.trim(call.process.now), true));
  }

  log(level: string, message: string, more: Labels = {}): void {
    const rest = Object.entries({ msg: message, ...more }).map(
      ([key, text]) => `${key}=${JSON.stringify(text)}`,
    );
    this.#call.err(
      `time=${formatMicroTime(this.#call.process.now).slice(0, 23)}Z level=${level} ${rest.join(" ")}\n`,
    );
  }

  /** Loads the configuration. @returns an error message, in which case the previous configuration stays active */
  load(): string | undefined {
    const { files, process, cwd } = this.#call;
    let path = resolvePath(cwd, this.#file);
    const [text, home] = [files.read(path), resolvePath(path, "..")];
    this.isLoaded = false;
    if (text === undefined) return `open ${this.#file}: no such file or directory`;
    try {
      const config = readConfig(text);
      const groups = config.ruleFiles.flatMap((pattern) => {
        const whole = resolvePath(home, pattern);
        const [folder, form] = [resolvePath(whole, ".."), parseWildcards(whole, "*?")];
        const found = (files.list(folder) ?? [])
          .map((name) => resolvePath(folder, name))
          .filter((one) => matchesWildcards(one, form));
        return found.flatMap((one) => readRules((path = one), files.read(one) ?? "", config.ruleInterval));
      });
      const old = new Map(this.groups.flatMap(({ rules }) => rules.map((rule) => [rule.key, rule] as const)));
      for (const rule of groups.flatMap(({ rules }) => rules)) {
        rule.alerts = old.get(rule.key)?.alerts ?? rule.alerts;
        old.delete(rule.key);
      }
      for (const key of old.keys()) this.store.add(key, process.now, []);
      [this.config, this.groups, this.isLoaded] = [config, groups, true];
    } catch (e) {
      if (!(e instanceof Refusal)) throw e;
      return `parsing YAML file ${path}: ${e.message}`;
    }
    for (const group of this.groups)
      repeat(process, this.#offset(group.interval), group.interval, () => {
        if (!this.groups.includes(group)) return false;
        for (const rule of group.rules) follow(rule, this.store, process.now);
        return true;
      });
    this.#discover();
    for (const what of this.unheeded) this.log("WARN", "Not modelled in Kubarium, and left out", { what });
    this.log("INFO", "Completed loading of configuration file", { filename: this.#file });
    return undefined;
  }

  /** A random offset that spreads work across the interval. */
  #offset(interval: Micros): Micros {
    return this.#call.process.kernel.rng("prometheus").below(Math.min(interval / MS, 3_600_000)) * MS + MS;
  }

  #discover(): void {
    const [targets, dropped] = [new Map<string, Target>(), new Array<readonly [string, Labels]>()];
    this.#discovery.isNew = false;
    this.unheeded = new Set(this.config.unheeded);
    for (const job of this.config.jobs)
      for (const found of this.#discovery.targetsOf(job, this.unheeded)) {
        const discovered = { ...job.usual, ...found };
        const all = this.#relabelled(job, discovered);
        const made = all?.["__address__"] ? new Target(job, tidy(discovered), all) : undefined;
        if (made === undefined) dropped.push([job.name, discovered]);
        else if (!targets.has(made.key)) targets.set(made.key, this.#keep(made));
      }
    for (const [key, old] of this.targets) {
      old.isGone = targets.get(key) !== old;
      if (!targets.has(key)) this.store.add(key, this.#call.process.now, []);
    }
    [this.targets, this.dropped] = [targets, dropped];
  }

  #relabelled(job: Job, labels: Labels): Labels | undefined {
    try {
      return job.relabel(labels);
    } catch (e) {
      if (!(e instanceof Beyond)) throw e;
      this.unheeded.add(`a target of the job ${job.name} (${e.what})`);
      return undefined;
    }
  }

  /** Starts scraping a target unless it is already active. */
  #keep(target: Target): Target {
    const [old, { process }] = [this.targets.get(target.key), this.#call];
    if (old?.job === target.job) return old;
    target.last = old?.last;
    try {
      const interval = intervalOf(target.all["__scrape_interval__"] ?? "");
      const first = old?.last === undefined ? this.#offset(interval) : old.last.at + interval - process.now;
      repeat(process, Math.max(MS, first), interval, () => {
        if (!target.isGone) process.spawn("scrape", target.scrape(this.#call, this.store));
        return !target.isGone;
      });
    } catch (e) {
      if (!(e instanceof Refusal)) throw e;
      target.last = { at: process.now, took: 0, error: e.message };
    }
    return target;
  }
}
