/** Captions and the header name only actors, times and causes that are true. */
import "../../../engine/lazy/whole";
import { describe, expect, it } from "vitest";
import { SECOND } from "../../../machine/kernel/time";
import { remainingProblem } from "../../../scene/narration/remaining-problem";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import type { ClusterConfig, Command, Scene } from "../../worker/protocol/protocol";
import { captionToString } from "../../i18n/captions";
import { story as german } from "../../i18n/de/story";
import { controlPlaneText } from "../../i18n/health";
import { statusOf } from "../../i18n/problems";

class Stage {
  readonly world: ClusterHarness;
  readonly #builder: SceneBuilder;

  constructor(config: Partial<ClusterConfig> = {}) {
    this.world = new ClusterHarness({ masters: 1, workers: 2, ...config });
    this.#builder = new SceneBuilder(this.world.cluster);
  }

  get scene(): Scene {
    return this.#builder.snapshot();
  }

  get header(): string {
    return statusOf(this.scene.problems).title;
  }

  /** @returns the beats of that period */
  run(seconds: number): string[] {
    const beats: string[] = [];
    for (let second = 0; second < seconds; second++) {
      this.#builder.delta();
      while (this.#builder.showNextBeat() && this.#builder.beat) {
        beats.push(captionToString(this.#builder.beat));
        expect(captionToString(this.#builder.beat, german)).not.toContain("undefined");
      }
      this.world.run(SECOND);
    }
    return beats;
  }

  type(line: string, seconds: number): string[] {
    const id = `line-${this.world.cluster.history.entries.length}`;
    return this.do({ type: "shell", id, session: id, line, width: 80 }, seconds);
  }

  do(command: Command, seconds: number): string[] {
    this.#builder.onUserAction();
    this.world.do(command);
    return this.run(seconds);
  }

  powerOff(hosts: readonly string[], seconds: number): string[] {
    this.#builder.onUserAction();
    for (const host of hosts) this.world.do({ type: "power-off", host });
    return this.run(seconds);
  }
}

describe("in one cluster", () => {
  const stage = new Stage({ traffic: 2 });

  it("names the taint that evicts a pod from a Ready node", () => {
    const beats = stage.type("kubectl taint node worker-1 gpu=yes:NoExecute", 15).join("\n");
    expect(beats).toMatch(/not tolerate the taint gpu=yes on worker-1/);
    expect(beats).not.toContain("NotReady");
    const tainted = stage.scene.captions.find(({ key }) => key === "node-tainted");
    expect(tainted && captionToString(tainted)).toContain("evicted at once");
    stage.type("kubectl taint node worker-1 gpu-", 1);
  });

  it("does not announce new pods for the rollback of a stuck rollout", () => {
    expect(stage.type("kubectl set image deployment/web web=nothing:9", 5)[0]).toContain("rolling update");
    expect(stage.type("kubectl rollout undo deployment/web", 5)[0]).toContain("existing ReplicaSet");
  });

  it("does not announce a rolling update for a paused Deployment", () => {
    const line =
      "kubectl rollout pause deployment/web; kubectl set image deployment/web web=kubarium/web:2.0";
    expect(stage.type(line, 2).join()).toContain("paused");
    stage.type("kubectl rollout resume deployment/web", 40);
  });

  it("does not call a request for the logs of a waiting container invalid", () => {
    const beats = stage.type("kubectl run a --image=nothing:9; sleep 3; kubectl logs a", 5).join("\n");
    expect(beats).toContain("the container has not started");
    stage.type("kubectl delete pod a --force", 5);
  });

  it("closes on a wrong selector, and clears the alarm once users are served again", () => {
    const select = (app: string): string =>
      `kubectl patch service web -p '{"spec":{"selector":{"app":"${app}"}}}'`;
    expect(stage.type(select("wev"), 20).at(-1)).toMatch(
      /^Service web selects no pods\. Users get errors\..*some have app=web/,
    );
    stage.type(select("web"), 0);
    stage.world.until("users are served", () => stage.scene.traffic.okShare >= 0.95);
    expect(stage.header).toBe("Healthy");
    expect(stage.scene.problems).toEqual([]);
  });

  it("names a blocked drain in the header and the caption, until the drain ends", () => {
    const { node = "" } = Object.values(stage.scene.pods).find(({ name }) => name.startsWith("web-")) ?? {};
    stage.type("kubectl create pdb keep --selector=app=web --min-available=3", 2);
    stage.type(`kubectl cordon ${node}`, 1);
    expect(stage.header).toBe("Healthy");
    const beats = stage.type(`kubectl drain ${node} --ignore-daemonsets --timeout=25s`, 22);
    expect(stage.header).toBe(`the budget keep blocks the drain of ${node}`);
    expect(beats.at(-1)).toMatch(/^The disruption budget keep blocks the drain.*needs 3 .* has 3/);
    stage.run(15);
    expect(stage.header).toBe("Healthy");
    stage.type(`kubectl uncordon ${node}`, 1);
  });

  it("closes on the pods that cannot be scheduled after all workers have failed", () => {
    expect(stage.powerOff(["worker-1", "worker-2"], 440).at(-1)).toMatch(
      /^Users get errors\. .*(?<!problem:) web: 3 pods cannot be scheduled\. worker-1 and worker-2 are down\.$/,
    );
  });
});

it("closes on the StatefulSet that does not replace its pod", () => {
  const stage = new Stage();
  const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "kubarium/web:1.0"}]}}}}`;
  stage.type(`echo '---\n${set}' | kubectl apply -f -`, 10);
  const { node = "" } = Object.values(stage.scene.pods).find(({ name }) => name === "db-0") ?? {};
  const beats = stage.powerOff([node], 420);
  expect(beats.join("\n")).toMatch(/NotReady for 5 minutes.*run again.*Still a problem: worker-\d is down/s);
  expect(beats.at(-1)).toContain(`${node} is down. The StatefulSet does not replace db-0`);
});

it("closes on the evictions that are held back in an unhealthy zone", () => {
  const workers = [1, 2, 3, 4].map((n) => ({ name: `worker-${n}`, role: "worker", zone: "a" }) as const);
  const stage = new Stage({
    cloud: false,
    traffic: 0,
    workers: 4,
    machines: [{ name: "master-1", role: "master", zone: "a" }, ...workers],
  });
  expect(stage.powerOff(["worker-1", "worker-2", "worker-3"], 420).at(-1)).toMatch(
    /not ready\. The node controller holds back evictions: 3 of 5 nodes in a zone are NotReady\.$/,
  );
});

it("blames the failed worker, and not the lost quorum, for the users' errors", () => {
  const stage = new Stage({ masters: 3, traffic: 10 });
  const beats = [
    ...stage.powerOff(["worker-1"], 3),
    ...stage.powerOff(["master-1", "master-2", "master-3"], 90),
  ];
  const errors = beats.filter((beat) => beat.startsWith("Users get errors"));
  expect(errors).not.toEqual([]);
  for (const beat of errors) expect(beat).toMatch(/^Users get errors\. [^.]*worker-1/);
});

it("reports that separate restores have split etcd", () => {
  const stage = new Stage({ masters: 3, workers: 1, workload: "none" });
  const onMasters = (command: string): string =>
    `for host in master-1 master-2 master-3; do ssh $host '${command}'; done`;
  const pki = "/etc/kubernetes/pki/etcd";
  const etcdctl = `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`;
  stage.type(onMasters(`${etcdctl} snapshot save /root/a.db`), 5);
  stage.type(onMasters("mkdir /root/parked; mv /etc/kubernetes/manifests/*.yaml /root/parked/"), 40);
  const restore = "rm -rf /var/lib/etcd; etcdutl snapshot restore /root/a.db --data-dir /var/lib/etcd";
  stage.type(onMasters(`${restore}; mv /root/parked/*.yaml /etc/kubernetes/manifests/`), 40);
  expect(controlPlaneText(stage.scene.health)).toMatch(/^etcd 1 of 1 · etcd is split into 3 clusters/);
  expect(stage.header).toBe("etcd is split into 3 clusters");
});

it("does not explain a taint by the pods that remain after a replay", () => {
  const stage = new Stage();
  const line = "kubectl taint node worker-1 gpu=yes:NoExecute";
  stage.world.do({ type: "shell", id: "taint", session: "taint", line, width: 80 });
  stage.world.run(10 * SECOND);
  const tainted = new SceneBuilder(stage.world.cluster)
    .snapshot()
    .captions.find(({ key }) => key === "node-tainted");
  expect(tainted && captionToString(tainted)).toContain("Only pods that tolerate the taint may stay");
});

it("blames a stopped kubelet, and not a cut between two workers", () => {
  const stage = new Stage();
  stage.world.do({ type: "cut", a: "worker-1", b: "worker-2", direction: "both" });
  stage.type("ssh worker-1 systemctl stop kubelet; ssh worker-2 systemctl stop kubelet", 60);
  stage.type("kubectl delete pods --selector=app=web --wait=false", 90);
  const { scene } = stage;
  const table = <T>(record: Readonly<Record<string, T>>) => new Map(Object.entries(record));
  const seen = {
    ...scene,
    hosts: table(scene.hosts),
    pods: table(scene.pods),
    workloads: table(scene.workloads),
    services: table(scene.services),
    policies: table(scene.policies),
    links: table(scene.links),
  };
  expect(scene.problems.map(({ key }) => key)).toContain("link-cut");
  expect(remainingProblem(seen)?.rootCause?.key).toBe("component-down");
});

it("does not call a workload ready while one of its pods is on a dead worker", () => {
  const stage = new Stage();
  stage.type("kubectl scale deployment web --replicas=4", 0);
  const isScaled = () => stage.world.cluster.recorded.deployments.get("default/web")?.spec.replicas === 4;
  stage.world.until("the scale", isScaled);
  stage.world.run(SECOND / 10);
  const pods = Object.values(stage.scene.pods).filter(({ system }) => !system);
  const created = pods.find(({ look }) => look !== "ready")!;
  const beats = stage.powerOff([pods.find(({ node }) => node !== created.node)!.node], 10);
  expect(stage.scene.workloads["Deployment/default/web"]).toMatchObject({ believedReady: 4, reallyReady: 2 });
  expect(beats.join()).not.toContain("4 of 4 ready");
});

it("does not name the process of a deleted load balancer", () => {
  const stage = new Stage();
  expect(stage.type("kubectl delete service web", 10).join()).not.toContain("lb-default-web");
  expect(stage.scene.services["default/web"]).toBeUndefined();
});

it("calls CoreDNS's replacements system pods when all workers are down", () => {
  const beats = new Stage().powerOff(["worker-1", "worker-2"], 400);
  expect(beats.join("\n")).toContain("2 system pods are ready on master-1");
});

const POD = `{containers: [{name: c, image: "nginx:1.27"}]}`;
const template = (name: string): string => `template: {metadata: {labels: {app: ${name}}}, spec: ${POD}}`;

function apply(kind: string, name: string, replicas = "replicas: 2,"): string {
  const isCore = kind === "ReplicationController";
  const selector = isCore ? `{app: ${name}}` : `{matchLabels: {app: ${name}}}`;
  const object = `{apiVersion: ${isCore ? "v1" : "apps/v1"}, kind: ${kind}, metadata: {name: ${name}},
    spec: {${replicas} selector: ${selector}, ${template(name)}}}`;
  return `echo '---\n${object}' | kubectl apply -f -`;
}

describe("a return to an earlier template", () => {
  const stage = new Stage({ workload: "none", traffic: 0 });

  it.each(["Deployment", "StatefulSet", "DaemonSet"])(
    "is a rollback of a %s, whichever command makes it",
    (kind) => {
      const first = (line: string): string | undefined => stage.type(line, 4)[0];
      const name = kind.toLowerCase();
      first(apply(kind, name, kind === "DaemonSet" ? "" : "replicas: 1,"));
      const setImage = `kubectl set image ${kind}/${name} c=nginx:1.28`;
      expect(first(setImage)).toContain("is updated to the image nginx:1.28.");
      expect(first(`kubectl rollout undo ${kind}/${name}`)).toContain(
        "is rolled back to the image nginx:1.27.",
      );
      // Releasing the later version again goes forward.
      expect(first(setImage)).toContain("is updated to the image nginx:1.28.");
      expect(first(`kubectl set env ${kind}/${name} A=1`)).toContain("has a new pod template.");
      expect(first(`kubectl set env ${kind}/${name} A-`)).toContain("is rolled back to revision 4.");
    },
  );
});

describe("a workload's story", () => {
  const stage = new Stage({ workload: "none", traffic: 0 });
  const ends = (line: string, seconds = 15): string => {
    const beats = stage.type(line, seconds);
    return `${beats[0]} | ${beats.at(-1)}`;
  };

  it.each(["StatefulSet", "ReplicaSet", "ReplicationController"])("opens and closes for a %s", (kind) => {
    const settled = (want: number): string =>
      ` \\| a is as desired: ${want} of ${want} ready, after \\S+ s.$`;
    expect(ends(apply(kind, "a"))).toMatch(
      new RegExp(`^You requested 2 replicas of the ${kind} a.${settled(2)}`),
    );
    expect(ends(`kubectl scale ${kind} a --replicas=3`)).toMatch(
      new RegExp(`^You scaled the ${kind} a from 2 to 3 replicas.${settled(3)}`),
    );
    const update = kind === "StatefulSet" ? "A rolling update begins" : "Existing pods are not replaced";
    expect(ends(`kubectl set image ${kind}/a c=nginx:1.28`, 30)).toMatch(
      new RegExp(`^a is updated to the image nginx:1.28. ${update}.*${settled(3)}`),
    );
    expect(ends(`kubectl delete ${kind} a`)).toBe(
      `The ${kind} a was deleted. | The ${kind} a and all its pods are gone.`,
    );
  });

  it("opens and closes for a DaemonSet, a Job, a CronJob and a pod", () => {
    expect(ends(apply("DaemonSet", "d", ""))).toMatch(
      /^You created the DaemonSet d.*d is as desired: 2 of 2/,
    );
    expect(ends("kubectl rollout restart daemonset d", 25)).toMatch(/^d is marked for a restart.*as desired/);
    expect(ends("kubectl create job j --image=busybox -- true")).toMatch(
      /^You created the Job j.*The Job j is complete: 1 pod succeeded.$/,
    );
    expect(ends("kubectl delete pod -l job-name=j", 3)).toContain("There is no grace period.");
    expect(
      stage.type("kubectl create cronjob c --image=busybox --schedule='* * * * *' -- true", 70).join(),
    ).toMatch(/^You created the CronJob c.*The CronJob controller created the Job c-\d+/);
    stage.type("kubectl delete cronjob/c daemonset/d job/j; kubectl run p --image=nginx:1.27", 10);
    expect(ends("kubectl delete pod p")).toMatch(/^You deleted p.*The pod p is gone/);
  });

  it("does not call a Deployment ready while it is deleted in the foreground", () => {
    stage.type(apply("Deployment", "e"), 10);
    const since = stage.world.now;
    const beats = stage.type("kubectl delete deployment e --cascade=foreground", 15);
    expect(beats[0]).toMatch(/^You requested the deletion of the Deployment e.*foregroundDeletion/);
    expect(beats.join()).toContain("The garbage collector deletes");
    expect(beats.at(-1)).toBe("The Deployment e was deleted.");
    expect(stage.scene.captions.filter(({ at }) => at >= since).map(({ key }) => key)).not.toContain(
      "deployments-done",
    );
  });

  it("does not call a recreated workload gone when it is scaled to zero", () => {
    stage.type(apply("ReplicaSet", "h"), 10);
    stage.type(`kubectl delete replicaset h; ${apply("ReplicaSet", "h")}`, 15);
    stage.type("kubectl scale replicaset h --replicas=0", 15);
    const own = stage.scene.captions.filter(({ about }) => about.includes("ReplicaSet/default/h"));
    expect(own.map(({ key }) => key)).toContain("workload-gone");
    expect(own.map(({ key }) => key)).not.toContain("workload-cleared");
  });

  it("names adoption, release, and the removal of a stray pod", () => {
    stage.type(apply("ReplicaSet", "f"), 10);
    expect(stage.type("kubectl run stray --image=nginx:1.27 --labels=app=f", 5).join()).toMatch(
      /The ReplicaSet controller adopts the Pod stray for the ReplicaSet f.*The ReplicaSet controller deletes stray/,
    );
    expect(stage.type("kubectl delete replicaset f --cascade=orphan", 5).join()).toContain(
      "The garbage collector released 2 Pods from the ReplicaSet f.",
    );
  });

  it("names the collection of pods whose Node was deleted", () => {
    stage.type(apply("ReplicaSet", "g", "replicas: 4,"), 10);
    stage.powerOff(["worker-2"], 1);
    expect(stage.type("kubectl delete node worker-2", 90).join()).toMatch(
      /The pod garbage collector deletes .* Node no longer exists/,
    );
  });
});

it("captions a restart without a quorum when it happens, and its report later", () => {
  const stage = new Stage({ masters: 3, traffic: 0 });
  const { name: pod = "" } =
    Object.values(stage.scene.pods).find(({ name }) => name.startsWith("web-")) ?? {};
  expect(stage.powerOff(["master-2", "master-3"], 20)[0]).not.toContain("its pods");
  expect(stage.do({ type: "crash-container", namespace: "default", pod }, 15).join()).toMatch(
    /The kubelet restarted the container .* cannot report it yet/,
  );
  const later = stage.do({ type: "power-on", host: "master-2" }, 90).join();
  expect(later).toMatch(/The kubelet now reports the status .* It started the container \d+ s ago/);
  expect(later).not.toContain("restarted");
});

describe("failed requests", () => {
  it("are counted in the closing caption of a rollout, and do not interrupt it", () => {
    const stage = new Stage({ traffic: 100 });
    stage.run(12);
    const { users } = stage.world.cluster.machines;
    const before = users.failures;
    const beats = stage.type("kubectl set image deployment/web web=kubarium/web:2.0", 25);
    const failures = users.failures - before;
    expect(beats.join()).not.toContain("Users get errors");
    expect(failures).toBeGreaterThan(1);
    expect(stage.scene.beat && captionToString(stage.scene.beat)).toMatch(
      new RegExp(
        `^web is as desired.* During this change, ${failures} requests failed, because a pod shut down.*preStop hook`,
      ),
    );
  });

  it("get no advice on a preStop hook if the Service was left without pods", () => {
    const stage = new Stage({ traffic: 100 });
    const strategy = `{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}`;
    stage.type(`kubectl patch deployment web -p '${strategy}'`, 3);
    for (const change of [
      "set image deployment/web web=kubarium/web:2.0",
      "scale deployment web --replicas=0",
    ]) {
      const beats = stage.type(`kubectl ${change}`, 20).join();
      expect(beats).toContain("web is as desired");
      expect(beats).not.toContain("preStop");
    }
  });

  it("are blamed on the worker that is off, and not on a lost quorum", () => {
    const stage = new Stage({ traffic: 10, workers: 3 });
    stage.run(12);
    const cause = "Users get errors. Requests are still sent to worker-1, which is down.";
    expect(stage.powerOff(["worker-1"], 15)).toContain(cause);
    expect(stage.powerOff(["master-1"], 50).at(-1)).toContain(`${cause} Also a problem: `);
  });

  it("are blamed on missing pods after scaling to zero, which is timed from that action", () => {
    const stage = new Stage({ traffic: 10 });
    stage.type("kubectl set image deployment/web web=nothing:9", 60);
    const beats = stage.type("kubectl scale deployment web --replicas=0", 30);
    expect(beats.join()).toMatch(/web is as desired: it has no pods, after \d(?:\.\d)? s/);
    expect(beats.at(-1)).toBe("Users get errors. The Service web has no ready pods.");
  });
});

it("closes on the missing scheduler of a Pending pod", () => {
  const stage = new Stage();
  stage.do({ type: "stop-component", host: "master-1", component: "kube-scheduler" }, 25);
  expect(stage.type("kubectl scale deployment web --replicas=4", 30).at(-1)).toMatch(
    /^No scheduler runs, so web-\w+ stays Pending/,
  );
});

it("ends an upgrade on a component that runs again", () => {
  const stage = new Stage();
  stage.type("ssh master-1 'apt-get update; apt-get install -y kubeadm=1.36.4-1.1'", 20);
  const beats = stage.type("ssh master-1 kubeadm upgrade apply -y v1.36.4", 180);
  expect(beats.findLast((beat) => beat.startsWith("kube-scheduler"))).toBe(
    "kube-scheduler is running again on master-1.",
  );
});
