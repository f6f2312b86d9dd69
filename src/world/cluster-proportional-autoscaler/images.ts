/** cluster-proportional-autoscaler: scales a workload, such as DNS, with the cluster's size. */
import { configMaps, deployments, milliValue, nodes as NODES, replicaSets, statefulSets } from "../kit/api";
import { isNotFound, resourcePath, type RestClient } from "../kit/client";
import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";
import { numberAt } from "../kit/operands";
import type { Call } from "../kit/runtime";
import { isRecord, listIn } from "../kit/shared";

export const PROPORTIONAL = "cluster-proportional-autoscaler";

const KINDS = [deployments, replicaSets, statefulSets];

/** Poll interval for the cluster size and configuration. */
const INTERVAL = 10 * SECOND;

function parsed(text: string | undefined): unknown {
  try {
    return JSON.parse(text ?? "");
  } catch {
    return undefined;
  }
}

/** Looks up the replica count for a cluster size in a ladder such as `[[1, 1], [64, 3]]`. */
function step(steps: unknown, size: number): number {
  return listIn(steps).reduce<number>((most, one) => {
    const [from, replicas] = listIn(one).map(Number);
    return from !== undefined && from <= size ? Math.max(most, replicas ?? 0) : most;
  }, 0);
}

/** Returns undefined if the configuration has no recognized mode. */
function desiredReplicas(
  data: Readonly<Record<string, string>>,
  nodes: number,
  cores: number,
): number | undefined {
  const linear = parsed(data["linear"]);
  if (isRecord(linear)) {
    const per = (key: string, size: number): number => Math.ceil(size / numberAt(linear, key, Infinity));
    const safe = linear["preventSinglePointFailure"] === true && nodes > 1 ? 2 : 1;
    const least = Math.max(numberAt(linear, "min", 1), safe);
    const replicas = Math.max(per("coresPerReplica", cores), per("nodesPerReplica", nodes), least);
    return Math.min(replicas, numberAt(linear, "max", Infinity));
  }
  const ladder = parsed(data["ladder"]);
  if (!isRecord(ladder)) return undefined;
  return Math.max(step(ladder["coresToReplicas"], cores), step(ladder["nodesToReplicas"], nodes));
}

/** Gets or updates a scale subresource. Returns undefined if it is forbidden or not found. */
function* requestApi(client: RestClient, path: string, body?: object): Task<unknown> {
  const method = body === undefined ? "GET" : "PUT";
  const headers = { accept: "application/json", "content-type": "application/json" };
  const answer = yield* client.raw({ method, path, query: {}, headers, body }, { quiet: body === undefined });
  return answer.ok && answer.value.status < 300 ? answer.value.body : undefined;
}

export function* proportional(client: RestClient, { words, context, err }: Call): Task {
  const flag = (name: string, usual = ""): string =>
    words.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3) ?? usual;
  const namespace = flag("namespace", context.sandbox.namespace);
  const name = flag("configmap", PROPORTIONAL);
  const [kind = "", target = ""] = flag("target").split("/");
  const def = KINDS.find((one) => one.kind.toLowerCase() === kind.toLowerCase()) ?? deployments;
  const path = resourcePath(def, namespace, target, "scale");
  for (;;) {
    const told = yield* client.get(configMaps, namespace, name, { quiet: true });
    if (!told.ok && isNotFound(told.error)) {
      const usual = parsed(flag("default-params"));
      const data = Object.fromEntries(
        Object.entries(isRecord(usual) ? usual : {}).map(([key, value]) => [key, JSON.stringify(value)]),
      );
      const made = { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data };
      const created = yield* client.create(configMaps, namespace, made);
      if (created.ok) continue;
      err(`configmap "${name}": ${created.error.message}\n`);
    }
    const listed = yield* client.list(NODES, undefined, { quiet: true });
    if (told.ok && listed.ok) {
      const data = told.value.data ?? {};
      const all = parsed(data["linear"]);
      const even = isRecord(all) && all["includeUnschedulableNodes"] === true;
      const nodes = listed.value.items.filter(({ spec }) => even || spec.unschedulable !== true);
      const cores = nodes.reduce((sum, { status }) => sum + milliValue(status.capacity?.["cpu"] ?? "0"), 0);
      const replicas = desiredReplicas(data, nodes.length, cores / 1000);
      const scale = yield* requestApi(client, path);
      if (replicas !== undefined && isRecord(scale) && numberAt(scale, "spec.replicas", 0) !== replicas)
        yield* requestApi(client, path, { ...scale, spec: { replicas } });
    }
    yield INTERVAL;
  }
}

export const IMAGES: readonly Entry[] = [
  controllerImage(`registry.k8s.io/cpa/${PROPORTIONAL}`, proportional),
];
