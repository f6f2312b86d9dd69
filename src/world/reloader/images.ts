/** Reloader: rolls workloads out anew when a ConfigMap or a Secret that they use has changed. */
import { longHash } from "../../shared/hash";
import { at, recordsIn, textIn } from "../../shared/record";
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
import { controllerImage } from "../kit/controller-image";
import { follow } from "../kit/custom-kinds";
import type { Entry } from "../kit/entry";
import { SECOND, type Task } from "../kit/kernel";

const PREFIX = "reloader.stakater.com";
const INTERVAL = 1 * SECOND;
const SOURCES = [
  ["configmap", configMaps],
  ["secret", secrets],
] as const;
const WORKLOADS: readonly ResourceDefinition[] = [deployments, statefulSets, daemonSets];

export function* reload(client: RestClient, log: (line: string) => void): Task {
  const sources = SOURCES.map(([word, def]) => ({ word, informer: follow(client, def) }));
  const workloads = WORKLOADS.map((def) => follow(client, def));
  const known = new Map<string, string>();
  for (;;) {
    for (const { word, informer } of sources)
      for (const source of informer.list()) {
        const hash = longHash(JSON.stringify([at(source, "data"), at(source, "binaryData")]), 5);
        const key = `${word}/${objectKey(source)}`;
        const before = known.get(key);
        known.set(key, hash);
        if (before === undefined || before === hash) continue;
        for (const all of workloads)
          for (const workload of all.list()) {
            if (!uses(workload, word, source)) continue;
            const { namespace, name = "" } = workload.metadata;
            const what = `'${source.metadata.name}' of type '${word.toUpperCase()}' in namespace '${namespace}'`;
            log(`Changes detected in ${what}; updated '${name}' of type '${all.def.kind}'`);
            yield* roll(client, all.def, workload, word, source, hash);
          }
      }
    yield INTERVAL;
  }
}

/** By its annotations a workload says whether it goes by all that it uses, or by some that it names. */
function uses(
  { metadata, spec }: ApiObject & { readonly spec?: unknown },
  word: string,
  source: ApiObject,
): boolean {
  const { name = "", namespace } = source.metadata;
  if (metadata.namespace !== namespace) return false;
  const annotations = metadata.annotations ?? {};
  const named = annotations[`${word}.${PREFIX}/reload`]?.split(",").map((one) => one.trim());
  if (named?.includes(name) === true) return true;
  if (annotations[`${PREFIX}/auto`] !== "true" && annotations[`${word}.${PREFIX}/auto`] !== "true")
    return false;
  const pod = at(spec, "template.spec");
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

/** A variable that says the new content makes another template of it. */
function* roll(
  client: RestClient,
  def: ResourceDefinition,
  workload: ApiObject & { readonly spec?: unknown },
  word: string,
  source: ApiObject,
  hash: string,
): Task {
  const [container] = recordsIn(at(workload.spec, "template.spec.containers"));
  const called = (source.metadata.name ?? "").toUpperCase().replaceAll(/[^A-Z0-9]+/g, "_");
  const env = [{ name: `STAKATER_${called}_${word.toUpperCase()}`, value: hash }];
  const spec = { template: { spec: { containers: [{ name: textIn(container, "name"), env }] } } };
  const { namespace, name = "" } = workload.metadata;
  yield* client.patch(def, namespace, name, { type: "strategic", body: { spec } });
}

export const IMAGES: readonly Entry[] = [
  controllerImage("ghcr.io/stakater/reloader stakater/reloader", (client, { out }) =>
    reload(client, (line) => out(`${line}\n`)),
  ),
];
