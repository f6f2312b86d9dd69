import { expect, it } from "vitest";
import { MINUTE } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { Cluster } from "../cluster";

it("still programs rules for new Services after hours, because tokens are renewed", () => {
  const cluster = new Cluster({
    seed: 1,
    masters: 1,
    workers: 1,
    cloud: false,
    workload: "none",
    traffic: 0,
  });
  cluster.boot();
  cluster.kernel.runUntil(150 * MINUTE);
  const line = new PageTerminal(cluster, "1").type(
    "kubectl create deployment late --image=nginx --port=80 >/dev/null; kubectl expose deployment late >/dev/null; " +
      "kubectl wait --for=condition=Available deployment/late >/dev/null; sleep 3; " +
      "ssh worker-1 'iptables-save | grep -c \"default/late -> \"'",
  );
  expect(line.until(() => line.code !== undefined, 60)).toBe(true);
  expect(Number(line.screen)).toBeGreaterThan(0);
});
