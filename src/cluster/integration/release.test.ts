import { describe, expect, it } from "vitest";
import type { ApiList, Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { PageTerminal } from "../../testing/harness/page-terminal";
import type { ClusterConfig } from "../commands";

const REMOVE_PROBE = `[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]`;

/** A cluster whose web already serves its users. */
class Site extends ClusterHarness {
  readonly #earlierFailures: number;

  constructor(config: Partial<ClusterConfig>) {
    super({ workload: "web-graceful", traffic: 10, ...config });
    this.run(30 * SECOND);
    this.#earlierFailures = this.cluster.machines.users.failures;
  }

  get failures(): number {
    return this.cluster.machines.users.failures - this.#earlierFailures;
  }

  kubectl(args: string): string {
    const typed = new PageTerminal(this.cluster, "test").type(`kubectl ${args}`);
    typed.finish(120);
    expect(typed.code, typed.screen).toBe(0);
    return typed.out;
  }

  /** Runs until the rollout is complete, and its old pods are gone. */
  finishRollout(): void {
    this.kubectl("rollout status deployment/web");
    this.run(10 * SECOND);
  }

  pods(tag: string): readonly Pod[] {
    const { items } = this.get("/api/v1/namespaces/default/pods").body as ApiList<Pod>;
    return items.filter(({ spec }) => spec.containers[0]?.image === `kubarium/web:${tag}`);
  }
}

function failuresOfRelease(config: Partial<ClusterConfig>): number {
  const site = new Site(config);
  const before = site.cluster.machines.users.requests;
  site.kubectl("set image deployment/web web=kubarium/web:2.0");
  site.finishRollout();
  expect([site.pods("1.0").length, site.pods("2.0").length]).toEqual([0, 3]);
  expect(site.cluster.machines.users.requests - before).toBeGreaterThan(100);
  return site.failures;
}

const isReady = ({ status }: Pod): boolean => status.containerStatuses?.[0]?.ready === true;

describe("a good release", () => {
  it.each([
    { seed: 1, traffic: 10 },
    { seed: 2, traffic: 50 },
    { seed: 3, traffic: 200 },
  ])("fails no request with the preStop sleep: %o", (config) => {
    expect(failuresOfRelease(config)).toBe(0);
  });

  // A pod stops only a moment before kube-proxy learns of it, so a low rate can miss that moment.
  it.each([
    { seed: 2, traffic: 50 },
    { seed: 3, traffic: 200 },
  ])("fails requests without it: %o", (config) => {
    expect(failuresOfRelease({ ...config, workload: "web" })).toBeGreaterThan(0);
  });
});

describe("a release of kubarium/web:broken", () => {
  it("stops at one crashing pod, while the old pods serve every request", () => {
    const site = new Site({ masters: 1 });
    site.kubectl("set image deployment/web web=kubarium/web:broken");
    site.until("CrashLoopBackOff", () => {
      const pods = site.pods("broken");
      expect(pods.some(isReady)).toBe(false);
      return pods[0]?.status.containerStatuses?.[0]?.state?.waiting?.reason === "CrashLoopBackOff";
    });
    const pods = site.pods("broken");
    expect(pods).toHaveLength(1);
    expect(site.kubectl(`logs ${pods[0]?.metadata.name}`)).toContain("fatal: open templates/index.html");
    expect(site.pods("1.0").map(isReady)).toEqual([true, true, true]);
    expect(site.failures).toBe(0);
  });

  it("replaces every old pod without a readiness probe, because a running container counts as ready", () => {
    const site = new Site({ masters: 1 });
    site.kubectl(`patch deployment/web --type=json -p '${REMOVE_PROBE}'`);
    site.finishRollout();
    site.kubectl("set image deployment/web web=kubarium/web:broken");
    site.until("a ready broken pod", () => site.pods("broken").some(isReady), 30 * SECOND);
    site.until("no old pod", () => site.pods("1.0").length === 0, 120 * SECOND);
    expect(site.failures).toBeGreaterThan(0);
  });
});
