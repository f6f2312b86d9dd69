import { expect, it } from "vitest";
import { Operator } from "../../../testing/harness/operator";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";

it("a pod with hostPID sees the processes of its machine, and no other pod does", () => {
  const operator = new Operator(new ClusterHarness({ masters: 1, workers: 1 }));
  for (const [name, spec] of [
    ["all", `{"hostPID":true}`],
    ["own", "{}"],
  ])
    operator.type(
      `kubectl run ${name} --image=busybox:1.37 --overrides='{"spec":${spec}}' -- sleep 9999; ` +
        `kubectl wait --for=condition=Ready pod/${name}`,
    );
  const pidOf = (line: string): string => operator.type(line).screen.trim();
  expect(pidOf("kubectl exec all -- pidof kubelet")).toBe(pidOf("ssh worker-1 pidof kubelet"));
  expect(operator.type("kubectl exec all -- ps").screen).toMatch(/ sleep 9999\n/);
  expect(pidOf("kubectl exec all -- pidof sleep")).not.toBe("1");
  expect(operator.type("kubectl exec own -- ps").screen).not.toContain("kubelet");
  expect(pidOf("kubectl exec own -- pidof sleep")).toBe("1");
});
