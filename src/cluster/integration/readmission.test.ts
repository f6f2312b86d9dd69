import { describe, expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

describe("admission after a kubelet restart", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const operator = new Operator(world);
  const run = (line: string, seconds = 0): string => {
    const { screen } = operator.type(line);
    world.run(seconds * SECOND);
    return screen;
  };
  const state = (pod: string): string =>
    run(`kubectl get po ${pod} -o jsonpath='{.status.phase}/{.status.reason}'`);

  it.each(["systemctl restart kubelet", "reboot"])(
    "rejects a pod whose node lost its label: %s",
    (restart) => {
      const selector = `--overrides='{"spec":{"nodeSelector":{"tier":"gold"}}}'`;
      run("kubectl label node worker-1 tier=gold", 1);
      run(`kubectl run done --image=busybox --restart=Never ${selector} -- true`);
      run(`kubectl run picky --image=nginx ${selector}; kubectl run plain --image=nginx`, 30);
      run("kubectl label node worker-1 tier-", 20);
      expect(state("picky")).toBe("Running/");
      run(`ssh worker-1 ${restart}`, 60);
      expect(["picky", "plain", "done"].map(state)).toEqual([
        "Failed/NodeAffinity",
        "Running/",
        "Succeeded/",
      ]);
      expect(run("kubectl get po picky")).toMatch(/0\/1 +NodeAffinity/);
      expect(
        run(`kubectl get po picky -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'`),
      ).not.toBe("True");
      expect(run("ssh worker-1 crictl ps")).not.toContain("picky");
      run("kubectl delete po --all --wait=false", 40);
      expect(run("kubectl get po -o name")).toBe("");
    },
  );

  it("rejects the newest pod when maxPods has shrunk", () => {
    for (const name of ["old", "new"]) run(`kubectl run ${name} --image=nginx`, 20);
    const count = Number(run("kubectl get po -A -o name --field-selector spec.nodeName=worker-1 | wc -l"));
    run(`ssh worker-1 "sed -i 's/maxPods: 110/maxPods: ${count - 1}/' /var/lib/kubelet/config.yaml"`);
    run("ssh worker-1 systemctl restart kubelet", 30);
    expect(["old", "new"].map(state)).toEqual(["Running/", "Failed/OutOfpods"]);
  });
});
