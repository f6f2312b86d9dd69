import { expect, it } from "vitest";
import type { Node } from "../kubernetes/api/types";
import { Cluster } from "./cluster";
import { configError, DEFAULT_CONFIG } from "./config";
import { readConfigText } from "./config-text";

const FILE = `cluster:
  masters: 1
  cloud: false
  workload: none
  traffic: 0
  machines:
    - name: big
      cpu: 16
      memory: 64Gi
      pods: 250
      zone: rack-1
      labels: { disk: ssd, generation: 3 }
    - name: gpu.example.com
      zone: rack-2
      taints: [{ key: gpu, value: "yes", effect: NoSchedule }]
      resources: { nvidia.com/gpu: 2 }
`;

function read(text: string) {
  const config = readConfigText(text);
  if (!config.ok) throw new Error(config.error);
  return config.value;
}

it("builds the machines listed in a configuration", () => {
  const cluster = new Cluster(read(FILE));
  cluster.boot();
  expect(cluster.config).toMatchObject({ masters: 1, workers: 2 });
  const { nodes } = cluster.recorded;
  const [big, gpu] = ["big", "gpu.example.com"].map((name) => nodes.get(name) as Node);
  expect(big?.metadata.labels).toMatchObject({
    disk: "ssd",
    generation: "3",
    "topology.kubernetes.io/zone": "rack-1",
  });
  expect(big?.status.capacity).toMatchObject({ cpu: "16", memory: "64Gi", pods: "250" });
  expect(gpu?.spec.taints).toEqual([{ key: "gpu", value: "yes", effect: "NoSchedule" }]);
  expect(gpu?.status.allocatable).toMatchObject({ cpu: "4", "nvidia.com/gpu": "2" });
  cluster.apply({ type: "add-worker" });
  cluster.kernel.runUntil(cluster.kernel.now + 20e6);
  cluster.recorded.refresh();
  expect(nodes.get("worker-3")).toBeDefined();
});

it("registers the machines and their zones with the cloud", () => {
  const cluster = new Cluster({ ...read(FILE), cloud: true });
  cluster.boot();
  expect(cluster.recorded.nodes.get("big")?.metadata.labels).toMatchObject({
    disk: "ssd",
    "topology.kubernetes.io/zone": "rack-1",
  });
});

it("reads JSON, and a configuration without the top-level cluster key", () => {
  expect(read(JSON.stringify({ workers: 2, cloud: false }))).toEqual({
    ...DEFAULT_CONFIG,
    workers: 2,
    cloud: false,
  });
});

it.each([
  ["wrokers: 3", "unknown field wrokers; expected seed, masters, workers"],
  ["workers: 5001", "workers must be an integer from 0 to 5000, not 5001"],
  ["# mine\n```yaml\nmasters: 1\n```", "line 2: remove the Markdown code fence ```yaml"],
  ["- a", "a configuration must be a mapping, not a list"],
  ["machines: 3", "machines must be a list of machines, each with a name, not 3"],
  ["machines: [{ cpu: 2 }]", "name of machine 1 must be a name like gpu-1"],
  ["machines: [{ name: cloud }]", "name of machine 1 must be a name like gpu-1"],
  [
    "machines: [{ name: a, cpu: 0.5 }]",
    'cpu of machine a must be a quantity like 2 or 1500m, from 1 to 1024, not "0.5"',
  ],
  ["machines: [{ name: a, memory: lots }]", "memory of machine a must be a quantity like 16Gi"],
  ["machines: [{ name: a, pods: 0 }]", "pods of machine a must be an integer from 1 to 1000, not 0"],
  ["machines: [{ name: a, gpu: 1 }]", "unknown field gpu of machine a; expected name, role, cpu"],
  ["machines: [{ name: a, taints: [{ key: b }] }]", "taints of machine a must be a list"],
  ["machines: [{ name: a, resources: { gpu: 1 } }]", "resources of machine a must be integers"],
  ["machines: [{ name: a }, { name: a }]", "name of machine 2 must be unique, not a"],
  ["machines: [{ name: master-1 }]", "name of machine master-1 must be unused by any master"],
  ["workers: 3\nmachines: [{ name: a }]", "workers must be 1, to match the machines, not 3"],
  ["machines: [{ name: a, role: master }, { name: b, role: master }]", "masters must be 1, 3, 5 or 7, not 2"],
])("reports the error in %s", (text, error) => {
  const config = readConfigText(text);
  expect(config.ok ? "" : config.error).toContain(error);
});

it("also validates a configuration from a history", () => {
  const machines = [{ name: "a", role: "worker", cpu: "x" }] as const;
  expect(configError({ ...DEFAULT_CONFIG, workers: 1, machines })).toContain("cpu of machine a");
});
