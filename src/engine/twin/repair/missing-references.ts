/** Creates objects that pods and templates reference but the dump lacks. Without them, pods could not start again. */
import { configMaps } from "../../../kubernetes/api/kinds/config-map";
import { namespaces } from "../../../kubernetes/api/kinds/namespace";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { priorityClasses } from "../../../kubernetes/api/kinds/priority-class";
import { runtimeClasses } from "../../../kubernetes/api/kinds/runtime-class";
import { secrets } from "../../../kubernetes/api/kinds/secret";
import { serviceAccounts } from "../../../kubernetes/api/kinds/service-account";
import { encodeBase64 } from "../../../shared/encoding/base64";
import { isPodReady } from "../../../kubernetes/api/objects/meta";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type { Container, Pod, PodSpec, Volume } from "../../../kubernetes/api/types";
import { titleOf, type TwinDraft, type Repair, type DraftObject } from "./twin-draft";
import { normalizeSynthetic } from "./normalize";
import { containersOf, templateOf } from "./templates";

/** Placeholder for unknown values. */
export const UNKNOWN = "unknown";
/** The cluster creates this ConfigMap in each namespace. */
const ROOT_CA = "kube-root-ca.crt";

/** A referenced object, and the keys that it must have. */
interface Reference {
  readonly def: ResourceDefinition;
  readonly namespace: string | undefined;
  readonly name: string;
  readonly keys: Set<string>;
  readonly value?: number;
}

export const createMissingReferences: Repair = (cluster) => {
  const wanted = new Map<string, Reference>();
  const want = (
    def: ResourceDefinition,
    namespace: string | undefined,
    name: string | undefined,
    value?: number,
  ): Set<string> => {
    const key = `${def.kind}/${namespace ?? ""}/${name ?? ""}`;
    let one = wanted.get(key);
    if (one === undefined && name !== undefined && name !== "")
      wanted.set(
        key,
        (one = { def, namespace, name, keys: new Set(), ...(value === undefined ? {} : { value }) }),
      );
    return one?.keys ?? new Set();
  };
  const missed = reportedMissing(cluster);
  for (const object of cluster.all) {
    const { namespace } = object.metadata;
    if (namespace === undefined) continue;
    want(namespaces, undefined, namespace);
    const spec = templateOf(object)?.spec;
    if (spec === undefined) continue;
    want(serviceAccounts, namespace, spec.serviceAccountName ?? "default");
    want(runtimeClasses, undefined, spec.runtimeClassName);
    if (spec.priorityClassName?.startsWith("system-") !== true)
      want(priorityClasses, undefined, spec.priorityClassName, spec.priority ?? 0);
    visitConfigReferences(spec, (def, name, keys) => {
      if (name === ROOT_CA || missed.has(notFoundMessage(def, namespace, name))) return;
      const known = want(def, namespace, name);
      for (const key of keys) if (!missed.has(notFoundMessage(def, namespace, name, key))) known.add(key);
    });
  }
  const created = [...wanted.values()].flatMap((one) => objectsFor(cluster, one));
  return { put: created, guesses: { made: created.map(titleOf) } };
};

/** The kubelet's message for a missing ConfigMap, Secret or key, prefixed with the pod's namespace. */
const notFoundMessage = ({ kind }: ResourceDefinition, namespace: string, name = "", key?: string): string =>
  key === undefined
    ? `${namespace}: ${kind.toLowerCase()} "${name}" not found`
    : `${namespace}: couldn't find key ${key} in ${kind} ${namespace}/${name}`;

/** Messages for references that were missing in the real cluster too, except those that ready pods have read. */
function reportedMissing(cluster: TwinDraft): ReadonlySet<string> {
  const all = cluster.of(pods);
  const missed = new Set(
    all.flatMap(({ metadata, status: { initContainerStatuses = [], containerStatuses = [] } }) =>
      [...initContainerStatuses, ...containerStatuses].flatMap(({ state }) =>
        state?.waiting?.message === undefined ? [] : `${metadata.namespace}: ${state.waiting.message}`,
      ),
    ),
  );
  for (const { metadata, spec } of all.filter(isPodReady))
    visitConfigReferences(spec, (def, name, keys) => {
      for (const key of [undefined, ...keys])
        missed.delete(notFoundMessage(def, metadata.namespace, name, key));
    });
  return missed;
}

/** True if the container reads a ConfigMap or Secret that is not in the dump. */
export function readsMissingConfig(
  cluster: TwinDraft,
  { metadata, spec }: Pod,
  container: Container,
): boolean {
  const volumes = (spec.volumes ?? []).filter((one) =>
    container.volumeMounts?.some(({ name }) => name === one.name),
  );
  let isUnknown = false;
  visitConfigReferences({ containers: [container], volumes }, (def, name = "") => {
    isUnknown ||= name !== ROOT_CA && !cluster.has(def, metadata.namespace, name);
  });
  return isUnknown;
}

/** Visits each ConfigMap and Secret that a pod requires, with the required keys. */
function visitConfigReferences(
  spec: PodSpec,
  want: (def: ResourceDefinition, name: string | undefined, keys: readonly string[]) => void,
): void {
  for (const { env = [], envFrom = [] } of containersOf(spec)) {
    for (const { valueFrom } of env) {
      const { configMapKeyRef: text, secretKeyRef: secret } = valueFrom ?? {};
      if (text !== undefined && text.optional !== true) want(configMaps, text.name, [text.key]);
      if (secret !== undefined && secret.optional !== true) want(secrets, secret.name, [secret.key]);
    }
    for (const { configMapRef: texts, secretRef: secret } of envFrom) {
      if (texts !== undefined && texts.optional !== true) want(configMaps, texts.name, []);
      if (secret !== undefined && secret.optional !== true) want(secrets, secret.name, []);
    }
  }
  for (const volume of spec.volumes ?? []) {
    const parts = containersOf(spec).flatMap(({ volumeMounts = [] }) =>
      volumeMounts.flatMap(({ name, subPath }) => (name === volume.name && subPath ? [subPath] : [])),
    );
    for (const { configMap, secret } of sourcesOf(volume)) {
      if (configMap !== undefined && configMap.optional !== true)
        want(configMaps, configMap.name, keysOf(configMap, parts));
      if (secret !== undefined && secret.optional !== true) want(secrets, secret.name, keysOf(secret, parts));
    }
  }
}

interface Source {
  readonly name?: string;
  readonly optional?: boolean;
  readonly items?: readonly { readonly key: string }[];
}

function sourcesOf({
  configMap,
  secret,
  projected,
}: Volume): readonly { readonly configMap?: Source; readonly secret?: Source }[] {
  const { secretName, ...rest } = secret ?? {};
  return [
    ...(configMap === undefined ? [] : [{ configMap }]),
    ...(secretName === undefined ? [] : [{ secret: { ...rest, name: secretName } }]),
    ...(projected?.sources ?? []),
  ];
}

const keysOf = ({ items }: Source, parts: readonly string[]): readonly string[] =>
  items?.map(({ key }) => key) ?? parts;

function objectsFor(
  cluster: TwinDraft,
  { def, namespace, name, keys, value }: Reference,
): readonly DraftObject[] {
  const data = Object.fromEntries([...keys].map((key) => [key, UNKNOWN]));
  if (def === configMaps) {
    const known = cluster.find(configMaps, namespace, name);
    const has = { ...known?.data, ...known?.binaryData };
    if (known !== undefined && [...keys].some((key) => !(key in has)))
      return [{ ...known, data: { ...data, ...known.data } }];
  }
  if (cluster.has(def, namespace, name)) return [];
  const { apiVersion, kind } = def;
  const body = { apiVersion, kind, metadata: {}, ...bodyOf(def, data, value) };
  return [normalizeSynthetic(def, body, namespace, name)];
}

function bodyOf(def: ResourceDefinition, data: Readonly<Record<string, string>>, value = 0): object {
  if (def === configMaps) return { data };
  if (def === secrets)
    return {
      type: "Opaque",
      data: Object.fromEntries(Object.entries(data).map(([key, text]) => [key, encodeBase64(text)])),
    };
  if (def === priorityClasses) return { value };
  return def === runtimeClasses ? { handler: "runc" } : {};
}
