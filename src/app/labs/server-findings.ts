/** Explains the wrong output of a command by the pods that the test's requests have reached. */
import { podReferences } from "../../cluster/diagnosis/references";
import type { Recorded } from "../../cluster/recorded";
import { objectKey } from "../../kubernetes/api/objects/meta";
import { claimKeysOf, claimNameOf } from "../../kubernetes/api/objects/pod-claims";
import { ownContainers } from "../../kubernetes/api/objects/restarts";
import type { Pod } from "../../kubernetes/api/types";
import { shellLine } from "../../shared/text/shell-word";
import type { CheckContext } from "../lessons/judge/check-evaluator";
import { literalArgument } from "./pod-findings";
import type { Finding } from "../../shared/contracts/lab-findings";
import type { TestCluster } from "./test-cluster";

type Mount = Readonly<{ container: string; path: string }>;

const mountsOf = ({ spec }: Pod, volume: string): readonly Mount[] =>
  ownContainers(spec).flatMap(({ name: container, volumeMounts = [], volumeDevices = [] }) => [
    ...volumeMounts.flatMap(({ name, mountPath }) => (name === volume ? { container, path: mountPath } : [])),
    ...volumeDevices.flatMap(({ name, devicePath }) =>
      name === volume ? { container, path: devicePath } : [],
    ),
  ]);

/** The mounts of a ConfigMap that the test names, unless the pod also reads it in another way. */
function configMapFinding(pod: Pod, name: string): Finding | undefined {
  const object = { kind: "ConfigMap", name } as const;
  const volumes = (pod.spec.volumes ?? []).filter(({ configMap, projected }) =>
    [configMap, ...(projected?.sources ?? []).map((one) => one.configMap)].some((one) => one?.name === name),
  );
  const [mount] = volumes.flatMap((volume) => mountsOf(pod, volume.name));
  if (mount) return { type: "mounted", ...object, ...mount };
  const isUsed = podReferences(pod.spec).some((one) => one.kind === object.kind && one.name === name);
  return isUsed && volumes.length === 0
    ? undefined
    : { type: "unmounted", ...object, pod: pod.metadata.name };
}

/** A new file system has this directory. */
const isEmptyListing = (output: string): boolean => ["", "lost+found"].includes(output.trim());

/** A claim that cannot have kept the data of the pod's predecessor. */
function claimFinding({ cluster: { recorded }, outputOf }: TestCluster, pod: Pod): Finding | undefined {
  const { namespace, name: podName } = pod.metadata;
  const unmounted = (name: string): Finding => ({
    type: "unmounted",
    kind: "PersistentVolumeClaim",
    name,
    pod: podName,
  });
  for (const volume of pod.spec.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    const claim = recorded.persistentVolumeClaims.get(`${namespace}/${name}`);
    const { hostPath } = recorded.persistentVolumes.get(claim?.spec.volumeName ?? "")?.spec ?? volume;
    if (name === undefined && hostPath === undefined) continue;
    const [mount] = mountsOf(pod, volume.name);
    if (mount === undefined) return name === undefined ? undefined : unmounted(name);
    const exec = ["kubectl", "exec", podName, "-n", namespace, "-c", mount.container];
    if (!isEmptyListing(outputOf(shellLine([...exec, "--", "ls", "-A", mount.path])))) continue;
    return hostPath || name === undefined
      ? { type: "host-path", volume: volume.name, node: pod.spec.nodeName ?? "" }
      : { type: "empty-claim", name, ...mount };
  }
  const unused = claimKeysOf(pod).length === 0 ? unusedClaimIn(recorded, namespace) : undefined;
  return unused === undefined ? undefined : unmounted(unused);
}

function unusedClaimIn({ pods, persistentVolumeClaims }: Recorded, namespace: string): string | undefined {
  const used = new Set([...pods.values()].flatMap(claimKeysOf));
  return [...persistentVolumeClaims.values()].find(
    (claim) => claim.metadata.namespace === namespace && !used.has(objectKey(claim)),
  )?.metadata.name;
}

/** @param isNamed whether the test has named the object with this key */
export function findingOfServers(
  session: TestCluster,
  { begin }: CheckContext,
  isNamed: (key: string) => boolean,
): Finding | undefined {
  const { recorded, traces } = session.cluster;
  const keys = new Set(traces.flatMap(({ hops }) => hops.findLast((hop) => hop.kind === "pod")?.pod ?? []));
  for (const pod of [...keys].flatMap((key) => recorded.pods.get(key) ?? [])) {
    const { namespace, uid } = pod.metadata;
    const configMap = [...recorded.configMaps.values()].find(
      (one) => one.metadata.namespace === namespace && isNamed(objectKey(one)),
    );
    const finding =
      literalArgument(pod) ??
      (begin.pods[uid] === undefined ? claimFinding(session, pod) : undefined) ??
      (configMap && configMapFinding(pod, configMap.metadata.name));
    if (finding) return finding;
  }
  return undefined;
}
