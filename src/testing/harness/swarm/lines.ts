/** Generates random command lines. */
import type { ApiObject } from "../../../kubernetes/api/types";
import type { Cluster } from "../../../cluster/cluster";
import type { Rng } from "../../../machine/kernel/rng";
import { ASTRAY, BAD_IMAGE, GOOD_IMAGES, MAIN, SETTINGS, TEAM, workload } from "./workloads";

/** Generates a command line, or undefined if there is no suitable object. */
type Draw = (rng: Rng, cluster: Cluster) => string | undefined;

type Tables = Readonly<Record<string, Iterable<ApiObject>>>;

/** The namespaces that hold user workloads. */
const NAMESPACES: ReadonlySet<string | undefined> = new Set(["default", TEAM]);

/** Generates a command line for a random object. `what` identifies the object to kubectl. */
const about =
  (tables: (cluster: Cluster) => Tables, line: (what: string, rng: Rng) => string): Draw =>
  (rng, cluster) => {
    const all = Object.entries(tables(cluster)).flatMap(([kind, objects]) =>
      [...objects]
        .filter(({ metadata }) => NAMESPACES.has(metadata.namespace))
        .map(({ metadata }) => `-n ${metadata.namespace} ${kind}/${metadata.name}`),
    );
    return all.length === 0 ? undefined : line(rng.pick(all), rng);
  };

const templated = ({ recorded }: Cluster): Tables => ({
  deployment: recorded.deployments.values(),
  statefulset: recorded.statefulSets.values(),
  daemonset: recorded.daemonSets.values(),
});

const scalable = (cluster: Cluster): Tables => {
  const { deployment, statefulset } = templated(cluster);
  return { deployment: deployment ?? [], statefulset: statefulset ?? [] };
};

const owners = (cluster: Cluster): Tables => ({
  ...templated(cluster),
  job: cluster.recorded.jobs.values(),
  replicaset: cluster.recorded.replicaSets.values(),
  service: cluster.recorded.services.values(),
  pvc: cluster.recorded.persistentVolumeClaims.values(),
});

const onWorker =
  (line: (worker: string, rng: Rng) => string): Draw =>
  (rng, { recorded }) => {
    const workers = [...recorded.nodes.values()].filter(({ metadata }) =>
      metadata.name.startsWith("worker-"),
    );
    return workers.length === 0 ? undefined : line(rng.pick(workers).metadata.name, rng);
  };

const apply: Draw = (rng) => {
  const into = rng.below(6) > 0 ? "" : ` -n ${TEAM}`;
  const make = into === "" ? "" : `kubectl create namespace ${TEAM}; `;
  return `${make}kubectl apply${into} -f - <<'EOF'\n${JSON.stringify(workload(rng))}\nEOF`;
};

const deletePod = about(
  ({ recorded }) => ({ pod: recorded.pods.values() }),
  (pod, rng) => `kubectl delete ${pod} --wait=false --grace-period=${rng.pick([-1, 1, 5])}`,
);

const LINES: readonly (readonly [weight: number, draw: Draw])[] = [
  [30, apply],
  [10, about(scalable, (what, rng) => `kubectl scale ${what} --replicas=${rng.below(7)}`)],
  [
    10,
    about(templated, (what, rng) => {
      const image = rng.below(5) === 0 ? BAD_IMAGE : rng.pick(GOOD_IMAGES);
      return `kubectl set image ${what} ${MAIN}=${image}`;
    }),
  ],
  [5, about(templated, (what) => `kubectl rollout restart ${what}`)],
  [5, about(templated, (what) => `kubectl rollout undo ${what}`)],
  [
    3,
    about(
      ({ recorded }) => ({ deployment: recorded.deployments.values() }),
      (what, rng) => `kubectl rollout ${rng.pick(["pause", "resume"])} ${what}`,
    ),
  ],
  [8, deletePod],
  [
    6,
    about(owners, (what, rng) => {
      const cascade = rng.pick(["background", "background", "foreground", "orphan"]);
      return `kubectl delete ${what} --wait=false --cascade=${cascade}`;
    }),
  ],
  [
    3,
    about(
      ({ recorded }) => ({ pod: recorded.pods.values() }),
      (pod) => `kubectl label ${pod} app=${ASTRAY} --overwrite`,
    ),
  ],
  [
    3,
    about(
      ({ recorded }) => ({ job: recorded.jobs.values() }),
      (job, rng) => `kubectl patch ${job} -p '{"spec":{"suspend":${rng.below(2) === 0}}}'`,
    ),
  ],
  [
    10,
    onWorker(
      (worker, rng) =>
        `kubectl drain ${worker} --ignore-daemonsets --delete-emptydir-data --force ` +
        `--timeout=${rng.pick([0, 20, 60])}s`,
    ),
  ],
  [6, onWorker((worker) => `kubectl uncordon ${worker}`)],
  [3, onWorker((worker) => `kubectl taint node ${worker} swarm=1:NoExecute --overwrite`)],
  [2, onWorker((worker) => `kubectl taint node ${worker} swarm-`)],
  [1, onWorker((worker) => `kubectl cordon ${worker}`)],
  [1, () => `kubectl delete namespace ${TEAM} --wait=false`],
  [
    3,
    about(
      ({ recorded }) => ({ pvc: recorded.persistentVolumeClaims.values() }),
      (claim, rng) =>
        `kubectl patch ${claim} -p '{"spec":{"resources":{"requests":{"storage":"${rng.between(1, 4)}Gi"}}}}'`,
    ),
  ],
  [
    1,
    (rng, { recorded }) => {
      const volumes = [...recorded.persistentVolumes.values()];
      return volumes.length === 0
        ? undefined
        : `kubectl delete pv ${rng.pick(volumes).metadata.name} --wait=false`;
    },
  ],
  [3, (rng) => `kubectl create configmap ${SETTINGS} --from-literal=colour=${rng.pick(["red", "blue"])}`],
  [1, () => `kubectl delete configmap ${SETTINGS}`],
  [
    4,
    onWorker((worker, rng) => {
      const what = rng.pick(["restart kubelet", "restart containerd", "stop kubelet", "start kubelet"]);
      return `ssh ${worker} systemctl ${what}`;
    }),
  ],
];

const TOTAL = LINES.reduce((sum, [weight]) => sum + weight, 0);

/** Picks a random command line by weight. */
export function typedLine(rng: Rng, cluster: Cluster): string | undefined {
  let left = rng.below(TOTAL);
  for (const [weight, draw] of LINES) {
    left -= weight;
    if (left < 0) return draw(rng, cluster);
  }
  return undefined;
}
