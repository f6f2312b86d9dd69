/** Applies a ClusterConfiguration's extra settings to the static pods (cmd/kubeadm/app/phases/controlplane). */
import type { Pod } from "kubernetes-types/core/v1";
import { compareText } from "../../shared/text/compare";
import { own } from "../../shared/data/own";
import { at, isRecord, recordsIn, textIn } from "../../shared/data/record";

/** The path of each static pod's section in the configuration. */
const CONFIG_PATHS: Readonly<Record<string, string>> = {
  "kube-apiserver": "apiServer",
  "kube-controller-manager": "controllerManager",
  "kube-scheduler": "scheduler",
  etcd: "etcd.local",
};

/** `extraArgs` is a list of names and values, or a map before v1beta4. */
const flagsOf = (extra: unknown): readonly string[] =>
  (isRecord(extra) ? Object.entries(extra) : recordsIn(extra).map(({ name, value }) => [name, value])).map(
    ([name, value]) => `--${String(name)}=${String(value)}`,
  );

const nameOf = (flag: string): string => flag.replace(/=.*/, "");

/** Adds `extraArgs`, `extraEnvs` and `extraVolumes` to a static pod. Extra flags replace defaults of the same name. */
export function withExtras(pod: Pod, configuration: unknown): Pod {
  const part = at(configuration, own(CONFIG_PATHS, pod.metadata?.name ?? "") ?? "none");
  const [container] = pod.spec?.containers ?? [];
  // An empty section would only reorder the flags.
  if (!isRecord(part) || Object.keys(part).length === 0 || container === undefined) return pod;
  const flags = flagsOf(part["extraArgs"]);
  const [program = "", ...defaults] = container.command ?? [];
  const kept = defaults.filter((flag) => !flags.some((extra) => nameOf(extra) === nameOf(flag)));
  const env = recordsIn(part["extraEnvs"]).map((item) => ({
    name: textIn(item, "name"),
    value: textIn(item, "value"),
  }));
  const folders = recordsIn(part["extraVolumes"]);
  const mounts = folders.map((item) => ({
    name: textIn(item, "name"),
    mountPath: textIn(item, "mountPath"),
    ...(item["readOnly"] === true && { readOnly: true }),
  }));
  const volumes = folders.map((item) => ({
    name: textIn(item, "name"),
    hostPath: { path: textIn(item, "hostPath"), type: textIn(item, "pathType") },
  }));
  const isKept = ({ name }: { readonly name: string }): boolean => mounts.every((item) => item.name !== name);
  const changed = {
    ...container,
    command: [program, ...[...kept, ...flags].toSorted((a, b) => compareText(nameOf(a), nameOf(b)))],
    ...(env.length > 0 && { env }),
    volumeMounts: [...(container.volumeMounts ?? []).filter(isKept), ...mounts],
  };
  const all = [...(pod.spec?.volumes ?? []).filter(isKept), ...volumes];
  return { ...pod, spec: { ...pod.spec, containers: [changed], volumes: all } };
}
