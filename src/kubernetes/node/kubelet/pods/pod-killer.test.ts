import { expect, it } from "vitest";
import { shell, testNode } from "../../../../testing/harness/kubelet-world";

const stopsAfter = (seconds: number) => `trap 'sleep ${seconds}; exit 0' TERM; sleep 9999 & wait`;

function deletePodWithSidecars(appSeconds: number) {
  const node = testNode();
  node.boot();
  const lifecycle = { preStop: { exec: { command: ["false"] } } };
  node.create("p", {
    containers: [shell(stopsAfter(appSeconds))],
    initContainers: ["one", "two"].map((name) =>
      shell(stopsAfter(4), { name, restartPolicy: "Always", lifecycle }),
    ),
  });
  node.run(15);
  node.api.delete("pods", "default", "p");
  return node;
}

it("runs sidecars' preStop hooks at once, and stops sidecars last, in reverse order", () => {
  const node = deletePodWithSidecars(4);
  node.run(2);
  expect(node.reasons("p").filter((reason) => reason === "FailedPreStopHook")).toHaveLength(2);
  for (const running of [["p/main", "p/one", "p/two"], ["p/one", "p/two"], ["p/one"], []]) {
    expect(node.running().toSorted()).toEqual(running);
    node.run(4);
  }
});

it("gives all sidecars the same 2 s once the grace period is over", () => {
  const node = deletePodWithSidecars(100);
  node.run(31);
  expect(node.running().toSorted()).toEqual(["p/one", "p/two"]);
  node.run(2);
  expect(node.running()).toEqual([]);
});
