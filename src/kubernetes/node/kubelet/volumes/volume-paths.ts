import type { Container, Pod, Volume } from "../../../api/types";
import type { EnvVar, Mount } from "../../runtime/cri/types";
import { compareText } from "../../../../shared/text/compare";
import { resolvePath } from "../../../../shared/text/path";
import { err, ok, type Result } from "../../../../shared/result";
import { expand, valuesOf } from "../containers/expansion";
import type { LastingVolumes } from "./lasting-volumes";

/** Plugin names of the volume types that the kubelet creates itself. */
const PLUGINS = {
  emptyDir: "empty-dir",
  configMap: "configmap",
  secret: "secret",
  projected: "projected",
  downwardAPI: "downward-api",
  image: "image",
} as const;

/** The parent of all pod directories (`pkg/kubelet/kubelet_getters.go`). */
export const PODS = "/var/lib/kubelet/pods/";

/** Whether a hostPath volume contains the directories of all pods. */
export const mountsPodDirectories = ({ spec }: Pod): boolean =>
  spec.volumes?.some(({ hostPath }) => hostPath && PODS.startsWith(hostPath.path.replace(/\/*$/, "/"))) ===
  true;

/** A volume's host path; undefined for types that the kubelet does not create. */
export function volumePath(uid: string, volume: Volume): string | undefined {
  if (volume.hostPath !== undefined) return volume.hostPath.path;
  for (const kind in PLUGINS) {
    if (volume[kind as keyof typeof PLUGINS] === undefined) continue;
    const plugin = PLUGINS[kind as keyof typeof PLUGINS];
    return `${PODS}${uid}/volumes/kubernetes.io~${plugin}/${volume.name}`;
  }
  return undefined;
}

/** Whether a volume is API-backed, and therefore read-only. */
export function isContent({ configMap, secret, projected, downwardAPI }: Volume): boolean {
  return (configMap ?? secret ?? projected ?? downwardAPI) !== undefined;
}

/** The file that represents a raw block device. */
export const DEVICE = "device";

/** Looks up a persistent volume's mount point. */
type PlaceOf = LastingVolumes["placeOf"];

/**
 * Builds a container's mounts (`pkg/kubelet/kubelet_pods.go` makeMounts). Errors are reported as
 * CreateContainerConfigError.
 */
export function containerMounts(
  pod: Pod,
  container: Container,
  env: readonly EnvVar[],
  placeOf: PlaceOf,
): Result<readonly Mount[], string> {
  const { uid } = pod.metadata;
  const mounts: Mount[] = [];
  const values = valuesOf(env);
  for (const { name, devicePath } of container.volumeDevices ?? []) {
    const place = placeOf(uid, name);
    if (place !== undefined)
      mounts.push({ containerPath: devicePath, hostPath: place.path, subPath: DEVICE });
  }
  for (const { name, mountPath, subPath, subPathExpr, readOnly } of container.volumeMounts ?? []) {
    const volume: Volume | undefined = pod.spec.volumes?.find((v) => v.name === name);
    const place = placeOf(uid, name);
    const hostPath = place?.path ?? (volume && volumePath(uid, volume));
    if (volume === undefined || hostPath === undefined) continue;
    const image = volume.image?.reference;
    let part = subPath ?? "";
    if (subPathExpr !== undefined && subPathExpr !== "") {
      const expanded = expandSubPath(subPathExpr, values);
      if (!expanded.ok) return expanded;
      part = expanded.value;
    }
    const mount: Mount = {
      containerPath: resolvePath("/", mountPath),
      hostPath,
      readOnly: readOnly === true || place?.readOnly === true || isContent(volume) || image !== undefined,
      ...(image === undefined ? {} : { image }),
      ...(place?.group === undefined ? {} : { group: place.group }),
    };
    mounts.push(part === "" ? mount : { ...mount, subPath: part });
  }
  return ok(mounts);
}

function expandSubPath(text: string, values: () => ReadonlyMap<string, string>): Result<string, string> {
  const missing = new Set<string>();
  const path = expand(text, (name) => {
    const value = values().get(name) ?? "";
    if (value === "") missing.add(name);
    return value;
  });
  if (missing.size > 0) return err(`missing value for ${[...missing].sort(compareText).join(", ")}`);
  if (path.startsWith("/")) return err(`error SubPath \`${path}\` must not be an absolute path`);
  if (path.split("/").includes(".."))
    return err(`unable to provision SubPath \`${path}\`: must not contain '..'`);
  return ok(path);
}
