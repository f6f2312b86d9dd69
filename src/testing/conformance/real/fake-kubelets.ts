/** Stands in for the kubelets of a real control plane, on nodes like the simulated ones. It runs no containers. */
import { at, textIn } from "../../../shared/data/record";
import type { HttpRequestSpec } from "../../../cluster/commands";
import type { WorkstationResponse } from "../../../cluster/machines/workstation";
import { FakePod, timestamp } from "./fake-pod";
import { retryWatch } from "./retry-watch";
import type { Target } from "./target";

const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
const CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
const HEALTH = {
  MemoryPressure: "KubeletHasSufficientMemory",
  DiskPressure: "KubeletHasNoDiskPressure",
  PIDPressure: "KubeletHasSufficientPID",
  Ready: "KubeletReady",
};

function conditions(): object[] {
  const now = timestamp();
  return Object.entries(HEALTH).map(([type, reason]) => {
    const status = type === "Ready" ? "True" : "False";
    return { type, status, reason, message: reason, lastHeartbeatTime: now, lastTransitionTime: now };
  });
}

function nodeNamed(name: string): object {
  const isMaster = name.startsWith("master");
  const labels = {
    "kubernetes.io/arch": "amd64",
    "kubernetes.io/os": "linux",
    "kubernetes.io/hostname": name,
    "topology.kubernetes.io/region": "region-1",
    "topology.kubernetes.io/zone": `zone-${"cab"[Number(name.split("-")[1]) % 3]}`,
    ...(isMaster ? { [CONTROL_PLANE]: "" } : {}),
  };
  const capacity = { cpu: "4", pods: "110", memory: "8092Mi", "ephemeral-storage": "94Gi" };
  return {
    metadata: { name, labels },
    spec: { taints: isMaster ? [{ key: CONTROL_PLANE, effect: "NoSchedule" }] : [] },
    status: { capacity, conditions: conditions() },
  };
}

const numbered = (role: string, length: number): string[] =>
  Array.from({ length }, (_, i) => `${role}-${i + 1}`);

export class FakeKubelets {
  readonly #target: Target;
  /** The next Lease renewal time of each powered node. */
  readonly #renewals: Map<string, number>;
  readonly #pods = new Map<string, FakePod>();
  #addresses = 0;
  #timer: NodeJS.Timeout | undefined;
  #stopWatch: (() => void) | undefined;

  constructor(target: Target, workers: number) {
    this.#target = target;
    this.#renewals = new Map(
      [...numbered("master", 3), ...numbered("worker", workers)].map((name) => [name, 0]),
    );
  }

  async start(): Promise<void> {
    await Promise.all([...this.#renewals.keys()].map((name) => this.#register(name)));
    this.#stopWatch = retryWatch(this.#target, "/api/v1/pods", (type, pod) => this.#onPodEvent(type, pod));
    this.#timer = setInterval(() => this.#tick(), 100);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stopWatch?.();
  }

  power(node: string, on: boolean): void {
    if (!on) this.#renewals.delete(node);
    if (!on || this.#renewals.has(node)) return;
    this.#renewals.set(node, 0);
    void this.#send("PATCH", `/api/v1/nodes/${node}/status`, { status: { conditions: conditions() } });
    for (const pod of this.#pods.values()) if (at(pod.object, "spec.nodeName") === node) pod.restart();
  }

  #send(method: HttpRequestSpec["method"], path: string, body: object): Promise<WorkstationResponse> {
    return this.#target.request({ method, path, body, headers: { "user-agent": "kubelet/stand-in" } });
  }

  async #register(name: string): Promise<void> {
    const { body } = await this.#send("POST", "/api/v1/nodes", nodeNamed(name));
    const ownerReferences = [{ apiVersion: "v1", kind: "Node", name, uid: at(body, "metadata.uid") }];
    const spec = { holderIdentity: name, leaseDurationSeconds: 40 };
    await this.#send("POST", LEASES, { metadata: { name, ownerReferences }, spec });
  }

  #onPodEvent(type: string, object: unknown): void {
    const uid = textIn(at(object, "metadata"), "uid");
    if (type === "DELETED") this.#pods.delete(uid);
    else if (at(object, "spec.nodeName") !== undefined) {
      const pod =
        this.#pods.get(uid) ?? new FakePod(`10.244.${++this.#addresses >> 7}.${(this.#addresses % 128) + 2}`);
      pod.object = object;
      this.#pods.set(uid, pod);
    }
  }

  #tick(): void {
    const now = this.#target.now();
    for (const [name, due] of this.#renewals) {
      if (now < due) continue;
      this.#renewals.set(name, now + 10);
      const renewTime = new Date().toISOString().replace("Z", "000Z");
      void this.#send("PATCH", `${LEASES}/${name}`, { spec: { renewTime } });
    }
    for (const pod of this.#pods.values()) {
      if (pod.isBusy || !this.#renewals.has(textIn(at(pod.object, "spec"), "nodeName"))) continue;
      pod.isBusy = true;
      void this.#sync(pod, now).finally(() => (pod.isBusy = false));
    }
  }

  async #sync(pod: FakePod, now: number): Promise<void> {
    const metadata = at(pod.object, "metadata");
    const uid = textIn(metadata, "uid");
    const path = `/api/v1/namespaces/${textIn(metadata, "namespace")}/pods/${textIn(metadata, "name")}`;
    const stage = pod.stage(now);
    const report = JSON.stringify(stage);
    if (pod.reported !== report) {
      const response = await this.#send("PATCH", `${path}/status`, {
        metadata: { uid },
        status: pod.status(stage),
      });
      if (response.status === 200) pod.reported = report;
    } else if (pod.end !== undefined && Number(at(metadata, "deletionGracePeriodSeconds")) > 0) {
      await this.#send("DELETE", path, { gracePeriodSeconds: 0, preconditions: { uid } });
    }
  }
}
