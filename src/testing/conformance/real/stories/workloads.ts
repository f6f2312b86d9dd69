/** Stories about Deployments, ReplicaSets, StatefulSets and DaemonSets. */
import {
  budget,
  daemonSet,
  deployment,
  labelled,
  NEVER_READY,
  object,
  onNode,
  pod,
  podSpec,
  replicaSet,
  service,
  statefulSet,
} from "./manifests";
import { nameOf, type Stories } from "./story-runner";
import { apply, has, isDeleted, mark, note, patch, ready, rolledOut, snapshot, timed } from "./steps";

const IMAGES = "get pods -o 'custom-columns=N:.metadata.name,I:.spec.containers[0].image'";
const NEWER = "set image deploy/web app=nginx:1.28";
const WEB = labelled("web");

const surge = (maxSurge: number, maxUnavailable: number): object => ({
  rollingUpdate: { maxSurge, maxUnavailable },
});
const partition = (from: number): object => ({ updateStrategy: { rollingUpdate: { partition: from } } });
const withDeletionCost = (cost: string): object => ({
  ...WEB,
  annotations: { "controller.kubernetes.io/pod-deletion-cost": cost },
});

export const WORKLOADS: Stories = {
  rolling: [
    apply(deployment("web", { replicas: 4 }), service("web")),
    rolledOut(),
    snapshot("first"),
    NEWER,
    rolledOut(),
    "annotate deploy web kubernetes.io/change-cause=newer",
    2,
    "rollout history deploy/web",
    "rollout undo deploy/web",
    rolledOut(),
    "rollout history deploy/web",
    "get deploy,rs",
    "rollout undo deploy/web --to-revision 9",
  ],
  pause: [
    apply(deployment("web", { replicas: 2, revisionHistoryLimit: 0, strategy: surge(1, 0) })),
    rolledOut(),
    "rollout pause deploy/web",
    NEWER,
    "scale deploy web --replicas 3",
    ready(3),
    snapshot("paused"),
    "rollout undo deploy/web",
    "rollout restart deploy/web",
    "rollout resume deploy/web",
    rolledOut(),
    "get rs",
  ],
  deadline: [
    apply(deployment("web", { replicas: 10, progressDeadlineSeconds: 20, strategy: surge(3, 2) })),
    rolledOut(),
    "set image deploy/web app=nginx:does-not-exist",
    mark,
    timed("the deadline", (play) => has(play.one("deployments"), "Progressing", "False"), 3),
    rolledOut(),
    "get deploy,rs",
    snapshot("stuck"),
    "scale deploy web --replicas 15",
    8,
    "get deploy,rs",
    "scale deploy web --replicas 5",
    8,
    "get deploy,rs",
  ],
  recreate: [
    apply(deployment("web", { replicas: 2, minReadySeconds: 5, strategy: { type: "Recreate" } })),
    rolledOut(),
    NEWER,
    rolledOut(),
  ],
  "scale-down": [
    apply(pod("old", onNode("worker-1"), {}, WEB), pod("alone", onNode("worker-2"), {}, WEB)),
    40,
    apply(
      pod("young", onNode("worker-1"), {}, WEB),
      pod("unbound", onNode("none"), {}, WEB),
      pod("unready", onNode("worker-3"), NEVER_READY, WEB),
      pod("pulling", onNode("worker-3"), { image: "nginx:does-not-exist" }, WEB),
      pod("cheap", onNode("worker-3"), {}, withDeletionCost("-5")),
      pod("dear", onNode("worker-3"), {}, withDeletionCost("5")),
    ),
    ready(5),
    apply(replicaSet("web", { replicas: 8 })),
    2,
    // "old" and "alone" rank equally, so they are removed in one step.
    [7, 6, 5, 4, 3, 1].map((count) => [
      `scale rs web --replicas ${count}`,
      3,
      note(`the last ${count}`, (play) =>
        play
          .all("pods")
          .flatMap((it) => (isDeleted(it) ? [] : nameOf(it)))
          .sort()
          .join(),
      ),
    ]),
    "label pod dear app=out --overwrite",
    ready(2),
  ],
  stateful: [
    apply(
      service("db", "db", { clusterIP: "None" }),
      statefulSet("db", { replicas: 3, serviceName: "db", ...partition(2) }),
    ),
    ready(3),
    snapshot("first"),
    "set image sts/db app=nginx:1.28",
    2,
    rolledOut("sts/db"),
    "delete pod db-0",
    ready(3),
    IMAGES,
    patch("sts db", { spec: partition(0) }),
    rolledOut("sts/db"),
    ready(3),
    "rollout history sts/db",
    "scale sts db --replicas 1",
    ready(1),
  ],
  "stateful-stuck": [
    apply(statefulSet("db", { replicas: 2, serviceName: "db" })),
    ready(2),
    "set image sts/db app=nginx:does-not-exist",
    8,
    "rollout undo sts/db",
    10,
    IMAGES,
    "get sts",
  ],
  daemon: [
    apply(daemonSet("agent")),
    rolledOut("ds/agent"),
    "set image ds/agent app=nginx:1.28",
    rolledOut("ds/agent"),
    "rollout history ds/agent",
    patch("ds agent", { spec: { updateStrategy: surge(1, 0) } }),
    "rollout undo ds/agent",
    rolledOut("ds/agent"),
    "get ds",
  ],
  budgets: [
    apply(deployment("web", { replicas: 3 }), pod("bare")),
    ready(4),
    apply(
      budget("half", "web", { maxUnavailable: "50%" }),
      budget("none", "none", { minAvailable: 1 }),
      budget("bare", "bare", { maxUnavailable: 1 }),
    ),
    3,
    "get pdb",
  ],
  controller: [
    apply(
      object("v1", "ReplicationController", "web", {
        spec: { replicas: 2, template: { metadata: WEB, spec: podSpec() } },
      }),
    ),
    ready(2),
    "expose rc web --port 80",
    1,
    "get all",
    "scale rc web --replicas 1 --current-replicas 5",
  ],
};
