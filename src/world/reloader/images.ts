/** Reloader: restarts workloads when a ConfigMap or Secret that they use changes. */
import {
  configMaps,
  daemonSets,
  deployments,
  objectKey,
  secrets,
  statefulSets,
  type ApiObject,
  type ResourceDefinition,
} from "../kit/api";
import type { RestClient } from "../kit/client";
import { controllerImage, type Controller } from "../kit/controller-image";
import { follow } from "../kit/custom-kinds";
import type { Entry } from "../kit/entry";
import type { Task } from "../kit/kernel";
import { orRetry } from "../kit/objects";
import { reconcile } from "../kit/reconcile";
import { at, longHash, recordsIn, textIn } from "../kit/shared";

const PREFIX = "reloader.stakater.com";
const SOURCES = [
  ["configmap", configMaps],
  ["secret", secrets],
] as const;
const WORKLOADS: readonly ResourceDefinition[] = [deployments, statefulSets, daemonSets];

const reload: Controller = (client, call) => {
  const workloads = WORKLOADS.map((def) => follow(client, def));
  const known = new Map<string, string>();
  function* sync(word: string, source: ApiObject): Task {
    const hash = longHash(JSON.stringify([at(source, "data"), at(source, "binaryData")]), 5);
    const key = `${word}/${objectKey(source)}`;
    const { namespace, name = "" } = source.metadata;
    const variable = `STAKATER_${name.replaceAll(/[^a-z0-9]+/g, "_")}_${word}`.toUpperCase();
    const what = `'${name}' of type '${word.toUpperCase()}' in namespace '${namespace}'`;
    if (known.has(key) && known.get(key) !== hash)
      for (const all of workloads)
        for (const workload of all.list().filter((one) => uses(one, word, source))) {
          yield* triggerRollout(client, all.def, workload, [{ name: variable, value: hash }]);
          call.out(
            `Changes detected in ${what}; updated '${workload.metadata.name}' of type '${all.def.kind}'\n`,
          );
        }
    known.set(key, hash);
  }
  for (const [word, def] of SOURCES)
    reconcile<ApiObject>(client, call, { for: def, reconcile: (source) => sync(word, source) });
};

/** Whether a workload's annotations request a reload for this ConfigMap or Secret, by name or with `auto`. */
function uses(workload: ApiObject, word: string, source: ApiObject): boolean {
  const { name = "", namespace } = source.metadata;
  if (workload.metadata.namespace !== namespace) return false;
  const annotations = workload.metadata.annotations ?? {};
  const named = annotations[`${word}.${PREFIX}/reload`]?.split(",").map((one) => one.trim());
  if (named?.includes(name) === true) return true;
  if (annotations[`${PREFIX}/auto`] !== "true" && annotations[`${word}.${PREFIX}/auto`] !== "true")
    return false;
  const pod = at(workload, "spec.template.spec");
  const containers = [...recordsIn(at(pod, "containers")), ...recordsIn(at(pod, "initContainers"))];
  const [volume, key] =
    word === "secret" ? ["secret.secretName", "secretRef"] : ["configMap.name", "configMapRef"];
  const keyRef = word === "secret" ? "valueFrom.secretKeyRef" : "valueFrom.configMapKeyRef";
  return (
    recordsIn(at(pod, "volumes")).some((one) => at(one, volume) === name) ||
    containers.some(
      (one) =>
        recordsIn(one["envFrom"]).some((from) => textIn(from[key], "name") === name) ||
        recordsIn(one["env"]).some((from) => textIn(at(from, keyRef), "name") === name),
    )
  );
}

/** Changes the pod template by setting a variable derived from the new content. */
function* triggerRollout(
  client: RestClient,
  def: ResourceDefinition,
  workload: ApiObject,
  env: object[],
): Task {
  const [container] = recordsIn(at(workload, "spec.template.spec.containers"));
  const spec = { template: { spec: { containers: [{ name: textIn(container, "name"), env }] } } };
  const { namespace, name = "" } = workload.metadata;
  orRetry(yield* client.patch(def, namespace, name, { type: "strategic", body: { spec } }));
}

export const IMAGES: readonly Entry[] = [
  controllerImage("ghcr.io/stakater/reloader stakater/reloader", reload),
];
