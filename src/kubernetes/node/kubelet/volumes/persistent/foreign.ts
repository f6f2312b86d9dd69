/** Mount errors for volume types that simulated machines do not support. */
import type { MountProblem } from "../lasting-volumes";

const failed = (step: string, name: string, why: string): MountProblem => ({
  kind: "failed",
  text: `MountVolume.${step} failed for volume "${name}" : ${why}`,
});

/** Removed in-tree cloud plugins. Their CSI drivers are not installed, so these volumes never attach. */
const ATTACHED = [
  ...["awsElasticBlockStore", "azureDisk", "azureFile", "cinder", "gcePersistentDisk", "portworxVolume"],
  "vsphereVolume",
];

/**
 * @param source the volume source from the pod or PersistentVolume
 * @param name the volume's name in Events
 * @param driver the machine's only CSI driver
 */
export function foreignProblem(
  source: { readonly csi?: { readonly driver: string } },
  name: string,
  driver: string,
): MountProblem {
  const { csi } = source;
  const kinds = new Set(Object.keys(source));
  if (csi !== undefined) {
    const why =
      csi.driver === driver
        ? `SetupAt failed to check volume lifecycle mode: volume mode "Ephemeral" not supported by driver ${driver} ` +
          '(only supports ["Persistent"])'
        : `SetUpAt failed to get CSI client: driver name ${csi.driver} not found in the list of registered CSI drivers`;
    return failed("SetUp", name, `kubernetes.io/csi: mounter.${why}`);
  }
  if (kinds.has("gitRepo")) {
    const gate = "if necessary, it may be re-enabled by enabling the feature-gate `GitRepoVolumeDriver`";
    return failed("SetUp", name, `git-repo volume plugin has been disabled; ${gate}`);
  }
  // Machines have neither `iscsiadm` nor Fibre Channel devices.
  if (kinds.has("iscsi")) return failed("WaitForAttach", name, "executable file not found in $PATH");
  if (kinds.has("fc")) return failed("WaitForAttach", name, "no fc disk found");
  if (ATTACHED.some((kind) => kinds.has(kind)))
    return { kind: "unattached", isReportedInUse: true, hasNoDriver: true };
  const text = `failed to get Plugin from volumeSpec for volume "${name}" err=no volume plugin matched`;
  return { kind: "unknown", text };
}
