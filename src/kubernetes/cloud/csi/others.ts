/** Host path provisioners of single-node clusters. Their volumes have exactly the requested size. */
export const HOST_PATH_PROVISIONERS: ReadonlySet<string> = new Set(
  "k8s.io/minikube-hostpath microk8s.io/hostpath docker.io/hostpath rancher.io/local-path".split(" "),
);

/** Common cloud and single-node provisioners. This driver also serves their StorageClasses. */
export const OTHERS: ReadonlySet<string> = new Set([
  ...(
    "ebs.csi.aws.com disk.csi.azure.com pd.csi.storage.gke.io cinder.csi.openstack.org csi.vsphere.vmware.com " +
    "dobs.csi.digitalocean.com linodebs.csi.linode.com csi.hetzner.cloud block.csi.vultr.com " +
    "vpc.block.csi.ibm.io blockvolume.csi.oraclecloud.com diskplugin.csi.alibabacloud.com"
  ).split(" "),
  ...HOST_PATH_PROVISIONERS,
]);
