import { expect, it } from "vitest";
import type { NodeView } from "../../../../../scene/model/hosts";
import { commonVerdict, differencesOf, listedPods, scarceResources, toleratedKeys } from "./content";

const nodeWith = (cpuRequestedMilli: number, memoryRequestedBytes: number): NodeView => ({
  ...{ word: "Ready", reason: "", since: 0, schedulable: true, taints: [], timers: [], maxPods: 110 },
  ...{ leaseRenewed: 0, leaseDuration: 0, cpuLimitsMilli: 0, memoryLimitsBytes: 0 },
  ...{ cpuAllocatableMilli: 4000, memoryAllocatableBytes: 800, cpuRequestedMilli, memoryRequestedBytes },
});

it.each([
  { name: "none on nearly empty nodes", cpu: 100, waiting: [], shown: [] },
  { name: "one that is half requested", cpu: 2000, waiting: [], shown: ["cpu"] },
  {
    name: "none for a pod that would fit",
    cpu: 100,
    waiting: [{ cpuMilli: 3900, memoryBytes: 0 }],
    shown: [],
  },
  { name: "one that a pod lacks", cpu: 100, waiting: [{ cpuMilli: 0, memoryBytes: 701 }], shown: ["memory"] },
])("shows the scarce resources: $name", ({ cpu, waiting, shown }) => {
  expect(scarceResources([nodeWith(0, 0), nodeWith(cpu, 100)], waiting)).toEqual(shown);
});

it("keeps a failing pod among 500, in its order", () => {
  const pods = Array.from(
    { length: 500 },
    (_, at) => ({ at, look: at === 400 ? "crash" : "ready" }) as const,
  );
  expect(listedPods(pods, 3).map(({ at }) => at)).toEqual([0, 1, 400]);
});

it.each([
  [["Insufficient cpu", "Insufficient cpu", "taint"], "Insufficient cpu"],
  [["Insufficient cpu", "taint"], undefined],
  [["Insufficient cpu"], undefined],
  [["", ""], undefined],
])("finds the reason that two drawn nodes share in %j", (reasons, common) => {
  const verdicts = reasons.map((reason, at) => ({ node: `${at}`, reason }));
  expect(commonVerdict(verdicts, ["0", "1"])?.reason).toBe(common);
});

it("shows priorities and kinds only where the pods differ in them", () => {
  const [web, logs] = [{ workload: "Deployment/default/web" }, { workload: "DaemonSet/default/logs" }];
  expect(differencesOf([web, web], [], false)).toMatchObject({ topPriority: undefined, hasKinds: false });
  expect(differencesOf([{ ...web, priority: -5 }, logs], [], false)).toMatchObject({
    topPriority: 0,
    hasKinds: true,
  });
});

it.each([
  [{ key: "gpu", value: "yes" }, ["gpu"]],
  [{}, ["gpu"]],
  [{ key: "gpu", value: "no" }, []],
  [{ key: "gpu", effect: "NoExecute" }, []],
])("names the taints that %j tolerates", (toleration, keys) => {
  const taints = [{ key: "gpu", value: "yes", effect: "NoSchedule" }];
  expect(toleratedKeys({ tolerated: [toleration] }, taints)).toEqual(keys);
});
