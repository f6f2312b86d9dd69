import type { StorageClass } from "../../api/types";
import { err, ok, type Result } from "../../../shared/result";

/** Maps in-tree provisioners to the CSI drivers that replaced them. */
const SUCCESSORS: Readonly<Record<string, string>> = {
  "kubernetes.io/aws-ebs": "ebs.csi.aws.com",
  "kubernetes.io/azure-disk": "disk.csi.azure.com",
  "kubernetes.io/azure-file": "file.csi.azure.com",
  "kubernetes.io/cinder": "cinder.csi.openstack.org",
  "kubernetes.io/gce-pd": "pd.csi.storage.gke.io",
  "kubernetes.io/portworx-volume": "pxd.portworx.com",
  "kubernetes.io/vsphere-volume": "csi.vsphere.vmware.com",
};
const BUILT_IN = "kubernetes.io/";

/** Resolves a StorageClass's provisioner, or returns an error. */
export function provisionerOf(name: string, storageClass: StorageClass | undefined): Result<string, string> {
  if (storageClass === undefined) return err(`storageclass.storage.k8s.io "${name}" not found`);
  const { provisioner } = storageClass;
  const successor = SUCCESSORS[provisioner];
  if (successor !== undefined) return ok(successor);
  return provisioner.startsWith(BUILT_IN)
    ? err(`no volume plugin matched name: ${provisioner}`)
    : ok(provisioner);
}
