/** One run of a controller on a fresh cluster: deploys it, makes changes, and checks the goal and the invariant. */
import { CONTROLLER_NAME, controllerManifests } from "../../../shared/kubernetes/controller-manifests";
import { Cluster, type ClusterOptions } from "../../../cluster/cluster";
import type { ClusterConfig } from "../../../cluster/commands";
import { controllerActivityOf, type ControllerInstance } from "../../../cluster/custom-controller/activity";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import type { Changes, Chart, Entry, Faults } from "../results";
import { CallLog, summarize } from "./call-log";
import { Driver, type Steps } from "./driver";
import type { ChangeFactory, Plan, Violation } from "./plan";
import { runsController, type StoredChange } from "./store-log";

const CONFIG: ClusterConfig = { seed: 1, masters: 1, workers: 2, cloud: false, workload: "none", traffic: 0 };

export const GOAL_TIMEOUT: Micros = 180 * SECOND;
export const FINAL_HOLD: Micros = 30 * SECOND;
/** The goal must hold for this long before the next change. */
const SHORT_HOLD: Micros = 2 * SECOND;
/** A run continues for this long after a broken invariant, to record the response and the size of the error. */
const OVERRUN: Micros = 2 * SECOND;

/** Rate limits on a controller's activity, reset by each change. Exceeding a limit ends the run. */
const ACTIVITY_LIMITS = {
  stored: { burst: 80, perSecond: 2 },
  requests: { burst: 500, perSecond: 10 },
  reconciles: { burst: 1000, perSecond: 30 },
} as const;

export interface Subject {
  readonly source: string;
  readonly plan: Plan;
  readonly options: ClusterOptions | undefined;
  readonly onStart?: (run: TestRun) => void;
}

interface RunOptions {
  readonly replicas?: number;
  readonly env?: Readonly<Record<string, string>>;
  /** A fault that lasts for the whole run. */
  readonly fault?: Entry<Faults>;
}

export class RunFailed extends Error {
  readonly run: TestRun;
  readonly violation: Violation;

  constructor(run: TestRun, violation: Violation) {
    super(violation.key);
    this.run = run;
    this.violation = violation;
  }
}

export class TestRun {
  readonly plan: Plan;
  readonly driver: Driver;
  readonly calls = new CallLog();
  readonly instances: readonly ControllerInstance[];
  goalsReached = 0;
  fault: Entry<Faults> | undefined;
  lastChange: Entry<Changes> | undefined;
  changedAt: Micros = 0;
  /** The counts since the last change. */
  chart: Chart[number][] = [];
  /** The first write that broke the invariant. */
  broken: { readonly change: StoredChange; violation: Violation } | undefined;
  #replicas = 0;
  #isGoalStale = true;

  private constructor(cluster: Cluster, plan: Plan) {
    this.plan = plan;
    this.driver = new Driver(cluster, {
      onChange: (change) => this.#onChange(change),
      onTick: () => this.#onTick(),
    });
    const { observers, instances } = controllerActivityOf(cluster.kernel);
    observers.add((reconcile) => this.calls.add(reconcile));
    this.instances = instances;
  }

  static *start({ source, plan, options, onStart }: Subject, deployment: RunOptions = {}): Steps<TestRun> {
    const cluster = new Cluster(CONFIG, options);
    yield* cluster.bootInSteps();
    const run = new TestRun(cluster, plan);
    onStart?.(run);
    yield* plan.setUp(run.driver);
    yield* run.driver.apply(controllerManifests(source, deployment));
    yield* run.#awaitReplicas(deployment.replicas ?? 1);
    // Lets the controller work through the objects that already exist.
    yield* run.driver.wait(SECOND);
    run.fault = deployment.fault;
    return run;
  }

  fail(violation: Violation): never {
    throw new RunFailed(this, this.broken?.violation ?? violation);
  }

  *scaleController(replicas: number): Steps {
    const metadata = { name: CONTROLLER_NAME };
    yield* this.driver.patch({ apiVersion: "apps/v1", kind: "Deployment", metadata }, { spec: { replicas } });
    yield* this.#awaitReplicas(replicas);
  }

  *change(factory: ChangeFactory): Steps {
    const { description, apply } = factory(this.driver);
    this.lastChange = description;
    this.changedAt = this.driver.now;
    this.chart = [];
    yield* apply();
    this.#sample();
  }

  /** Waits until the goal has held for `hold` with the controller running. Fails the run on timeout. */
  *reachGoal(hold: Micros = SHORT_HOLD): Steps {
    const { driver, plan } = this;
    const start = driver.now;
    let violation = plan.goal(driver);
    const holds = (): boolean => {
      if (this.#isGoalStale) violation = plan.goal(driver);
      this.#isGoalStale = false;
      return violation === undefined && this.broken === undefined && this.#isDeployed();
    };
    do {
      if (!(yield* driver.wait(start + GOAL_TIMEOUT - driver.now, holds)))
        this.fail(violation ?? { key: "not-started", values: {} });
    } while (yield* driver.wait(hold, () => !holds()));
    this.goalsReached++;
  }

  #isDeployed(): boolean {
    return (
      this.instances.filter(({ process, kinds }) => process.alive && kinds.length > 0).length ===
      this.#replicas
    );
  }

  *#awaitReplicas(replicas: number): Steps {
    this.#replicas = replicas;
    if (!(yield* this.driver.wait(GOAL_TIMEOUT, () => this.#isDeployed())))
      this.fail({ key: "not-started", values: {} });
  }

  #onChange(change: StoredChange): void {
    const { kind, metadata } = change.object;
    // Most writes are heartbeats and events, on which no goal depends.
    if (kind === "Event" || (kind === "Lease" && metadata.namespace?.startsWith("kube-"))) return;
    this.#isGoalStale = true;
    this.#sample();
    const violation = this.plan.invariant?.(this.driver, change);
    if (violation === undefined) return;
    this.broken ??= { change, violation };
    if (surplus(violation) > surplus(this.broken.violation)) this.broken.violation = violation;
  }

  #sample(): void {
    const count = this.plan.count?.(this.driver);
    const last = this.chart.at(-1);
    if (count && (count.have !== last?.have || count.wanted !== last.wanted))
      this.chart.push({ at: this.driver.now, ...count });
  }

  #onTick(): void {
    const { calls, driver, broken, changedAt } = this;
    calls.collect(driver.store);
    if (broken && driver.now >= broken.change.at + OVERRUN) this.fail(broken.violation);
    for (const { problem } of this.instances)
      if (problem && problem.type !== "throw") this.fail({ key: "crashed", values: problem });
    const stored = calls.storedSince(changedAt);
    const own = stored.find(
      ({ method, change }) => method === "delete" && change && runsController(change.object),
    );
    if (own) this.fail({ key: "sample-deleted", values: { object: summarize(own).object } });
    const duration = Math.max(MS, driver.now - (changedAt || (this.instances[0]?.startedAt ?? 0)));
    const check = (limit: keyof typeof ACTIVITY_LIMITS, { length: count }: readonly unknown[]): void => {
      const { burst, perSecond } = ACTIVITY_LIMITS[limit];
      if (count <= (burst + (perSecond * duration) / SECOND) * Math.max(1, this.#replicas)) return;
      this.fail({
        key: "runaway",
        values: { count, duration, unit: limit === "reconciles" ? limit : "writes" },
      });
    };
    check("stored", stored);
    check("requests", calls.writesSince(changedAt));
    check("reconciles", calls.reconcilesSince(changedAt));
  }
}

const surplus = ({ key, values }: Violation): number =>
  key === "too-many-pods" ? values.have - values.wanted : 0;
