/** Redacts a container's inputs: command line, environment, probes, hooks and ConfigMaps. */
import { configMaps } from "../../../kubernetes/api/kinds/config-map";
import { ingressClasses } from "../../../kubernetes/api/kinds/ingress-class";
import { services } from "../../../kubernetes/api/kinds/service";
import type { ConfigMap, Container, PodSpec, Probe } from "../../../kubernetes/api/types";
import type { TwinDraft } from "./twin-draft";
import { isSetting, Redactor, wordsIn, type Redacted } from "./redactor";
import { containersOf, templateOf } from "./templates";

/** System ConfigMaps that the twin recreates. */
export const REGENERATED_CONFIG_MAPS: ReadonlySet<string> = new Set([
  "kube-root-ca.crt",
  "extension-apiserver-authentication",
]);

/** Kinds whose names are passed to programs. */
const REFERENCED_KINDS: ReadonlySet<string> = new Set([
  "Namespace",
  "Node",
  "Pod",
  "Service",
  "ConfigMap",
  "IngressClass",
]);

/** Creates a redactor that allows the names that the twin keeps anyway. */
export function redactorOf(cluster: TwinDraft): Redactor {
  const { all } = cluster;
  const keys = cluster.of(configMaps).flatMap(({ data }) => Object.keys(data ?? {}));
  const texts = new Set([
    ...all.flatMap(({ kind, metadata }) => (REFERENCED_KINDS.has(kind) ? metadata.name : [])),
    ...keys.flatMap((key) => [key, `$${key}`]),
    ...cluster.of(ingressClasses).map(({ spec }) => spec.controller ?? ""),
    ...cluster
      .of(services)
      .flatMap(({ spec }) => spec.ports ?? [])
      .map(({ port, targetPort }) => `${port} ${targetPort ?? ""}`),
  ]);
  for (const object of all)
    for (const { env = [], ports = [], volumeMounts = [] } of containersOf(templateOf(object)?.spec)) {
      for (const { name } of env) texts.add(`$${name}`);
      for (const { containerPort } of ports) texts.add(String(containerPort));
      for (const { mountPath } of volumeMounts) texts.add(mountPath);
    }
  return new Redactor(new Set([...texts].flatMap(wordsIn)));
}

const PROBES = ["livenessProbe", "readinessProbe", "startupProbe"] as const;
const HOOKS = ["postStart", "preStop"] as const;

export type ContainerInputs = Pick<
  Container,
  "command" | "args" | "env" | "lifecycle" | (typeof PROBES)[number]
>;
export const CONTAINER_INPUT_FIELDS: ReadonlySet<string> = new Set([
  "command",
  "args",
  "env",
  "lifecycle",
  ...PROBES,
]);

export function redactContainer(container: ContainerInputs, redactor: Redactor): Redacted<ContainerInputs> {
  const { command, args, env, lifecycle } = container;
  const line = redactor.command([...(command ?? []), ...(args ?? [])]);
  let { isLost } = line;
  const kept: ContainerInputs = {};
  if (command !== undefined) kept.command = line.kept.slice(0, command.length);
  if (args !== undefined) kept.args = line.kept.slice(command?.length ?? 0);
  if (env !== undefined)
    kept.env = env.map((one) => {
      if (one.value === undefined) return one;
      const value = redactor.value(one.name, one.value);
      isLost ||= isSetting(one.name) && value !== one.value;
      return { ...one, value };
    });
  for (const kind of PROBES) {
    const probe = container[kind] && redactHandler(container[kind], redactor);
    if (probe !== undefined) kept[kind] = probe.kept;
    isLost ||= probe?.isLost === true;
  }
  for (const kind of HOOKS) {
    const hook = lifecycle?.[kind] && redactHandler(lifecycle[kind], redactor);
    // Drop a hook that redaction breaks. A program runs fine without `preStop`.
    if (hook?.isLost === false) kept.lifecycle = { ...kept.lifecycle, [kind]: hook.kept };
    isLost ||= hook?.isLost === true && kind === "postStart";
  }
  return { kept, isLost };
}

function redactHandler<T extends Pick<Probe, "exec" | "httpGet">>(
  handler: T,
  redactor: Redactor,
): Redacted<T> {
  const { exec, httpGet } = handler;
  const command = exec?.command && redactor.command(exec.command);
  const path = httpGet?.path === undefined ? undefined : redactor.path(httpGet.path);
  const httpHeaders = httpGet?.httpHeaders?.map(({ name, value }) => ({
    name,
    value: redactor.value(name, value),
  }));
  const kept = {
    ...handler,
    ...(command && { exec: { command: command.kept } }),
    ...(httpGet && {
      httpGet: { ...httpGet, ...(path && { path: path.kept }), ...(httpHeaders && { httpHeaders }) },
    }),
  };
  return { kept, isLost: command?.isLost === true || path?.isLost === true };
}

/** A key of a ConfigMap that a container reads. */
export interface ConfigKeyUse {
  readonly config: ConfigMap;
  readonly key: string;
  /** The environment variable; undefined if the key is mounted as a file. */
  readonly variable?: string;
}

export function configKeyUsesOf(
  cluster: TwinDraft,
  namespace: string | undefined,
  spec: PodSpec,
  container: Container,
): readonly ConfigKeyUse[] {
  const keysOf = (name = ""): readonly ConfigKeyUse[] => {
    const config = REGENERATED_CONFIG_MAPS.has(name) ? undefined : cluster.find(configMaps, namespace, name);
    return config
      ? Object.keys({ ...config.data, ...config.binaryData }).map((key) => ({ config, key }))
      : [];
  };
  const { env = [], envFrom = [], volumeMounts = [] } = container;
  return [
    ...(spec.volumes ?? [])
      .flatMap((volume) =>
        volumeMounts.some(({ name }) => name === volume.name)
          ? [volume, ...(volume.projected?.sources ?? [])]
          : [],
      )
      .flatMap(({ configMap }) => keysOf(configMap?.name)),
    ...env.flatMap(({ name, valueFrom: { configMapKeyRef: from } = {} }) =>
      keysOf(from?.name).flatMap((one) => (one.key === from?.key ? { ...one, variable: name } : [])),
    ),
    ...envFrom
      .flatMap(({ configMapRef }) => keysOf(configMapRef?.name))
      .map((one) => ({ ...one, variable: one.key })),
  ];
}

export function redactConfigKey({ config, key, variable }: ConfigKeyUse, redactor: Redactor): Redacted {
  const text = config.data?.[key];
  if (text === undefined) return { kept: "", isLost: variable === undefined };
  if (variable === undefined) return redactor.file(key, text);
  const kept = redactor.value(variable, text);
  return { kept, isLost: isSetting(variable) && kept !== text };
}
