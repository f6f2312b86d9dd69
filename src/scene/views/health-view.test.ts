import { expect, it } from "vitest";
import { healthView } from "./health-view";
import type { EtcdView, HostView } from "../model/hosts";
import type { WorkloadView } from "../model/workloads";

const row = (want: number, believedReady: number): WorkloadView => ({
  id: "",
  kind: "Deployment",
  namespace: "default",
  name: "web",
  want,
  believedReady,
  reallyReady: believedReady,
  images: [],
  pods: [],
  replicaSets: [],
  maxTotal: want,
  minAvailable: want,
  rolling: false,
  blockedBy: "",
  system: false,
});

const FINE = { members: 3, together: 3, api: true, masters: [], mastersUp: [], cutOff: new Set<string>() };

it.each<[string, WorkloadView[], [number, number]]>([
  ["all are there", [row(3, 3), row(2, 2)], [5, 5]],
  ["one is missing", [row(3, 2), row(2, 2)], [4, 5]],
  ["some are scaled away, and have not gone yet", [row(0, 1), row(3, 3)], [3, 3]],
  ["what is too much of one makes up for nothing of another", [row(3, 4), row(2, 1)], [4, 5]],
])("counts the pods that are wanted and ready: %s", (_what, workloads, counts) => {
  const { podsReady, podsWanted } = healthView(FINE, [], workloads, []);
  expect([podsReady, podsWanted]).toEqual(counts);
});

const master = (id: string, role: EtcdView["role"], processes = ["etcd", "kube-apiserver"]): HostView =>
  ({
    id,
    kind: "master",
    powered: true,
    etcd: { term: 2, role },
    processes: processes.map((name) => ({ name, alive: true })),
  }) as unknown as HostView;

it.each<[string, Partial<typeof FINE>, HostView[], string]>([
  [
    "a leader and a follower of three",
    { together: 2 },
    [master("a", "leader"), master("b", "follower")],
    "ok",
  ],
  [
    "two that have no leader yet",
    { together: 2 },
    [master("a", "candidate"), master("b", "follower")],
    "electing",
  ],
  ["one of three", { together: 1 }, [master("a", "follower")], "no-quorum"],
  [
    "nobody who could be asked",
    { api: false },
    [master("a", "leader", ["etcd"]), master("b", "follower", ["etcd"])],
    "no-api",
  ],
])("reports whether writes are possible: %s", (_what, health, hosts, writes) => {
  expect(healthView({ ...FINE, ...health }, hosts, [], []).writes).toBe(writes);
});
