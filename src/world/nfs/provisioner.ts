/** nfs-subdir-external-provisioner: each volume is a subfolder of the export that its pod mounts. */
import { storageClasses } from "../kit/api";
import {
  EventRecorder,
  InformerFactory,
  Provisioner,
  type ProvisionRequest,
  type RestClient,
  type VolumeBackend,
} from "../kit/client";
import type { Task } from "../kit/kernel";
import type { Call } from "../kit/runtime";
import { ok } from "../kit/shared";

const MOUNTED = "/persistentvolumes";

export function* makeFolders(client: RestClient, { process, files, variables }: Call): Task {
  const name = variables.get("PROVISIONER_NAME") ?? "";
  const [server = "", path = ""] = ["NFS_SERVER", "NFS_PATH"].map((key) => variables.get(key));
  const maker: VolumeBackend = {
    name,
    *make({ claim: { metadata }, name: volume, storageClass }: ProvisionRequest) {
      const pattern = storageClass.parameters?.["pathPattern"];
      const folder =
        pattern?.replaceAll(
          /\$\{\.PVC\.(namespace|name)\}/g,
          (_, key: "namespace" | "name") => metadata[key],
        ) ?? `${metadata.namespace}-${metadata.name}-${volume}`;
      files.mkdir(`${MOUNTED}/${folder}`);
      files.chmod?.(`${MOUNTED}/${folder}`, 0o777);
      return ok({ nfs: { server, path: `${path.replace(/\/$/, "")}/${folder}` } });
    },
    *remove({ spec }) {
      const folder = spec.nfs?.path.slice(path.replace(/\/$/, "").length + 1) ?? "";
      const known = yield* client.get(storageClasses, undefined, spec.storageClassName ?? "", {
        quiet: true,
      });
      if (!files.isFolder(`${MOUNTED}/${folder}`)) return ok(undefined);
      if (known.ok && known.value.parameters?.["archiveOnDelete"] === "false")
        files.rmdir(`${MOUNTED}/${folder}`);
      else files.move(`${MOUNTED}/${folder}`, `${MOUNTED}/archived-${folder}`);
      return ok(undefined);
    },
  };
  const informers = new InformerFactory(client);
  const recorder = new EventRecorder(client, `${name}_${process.host.name}`);
  new Provisioner(maker, { process, client, recorder, informers }).start();
  informers.start(process);
}
