/** `serverTLSBootstrap`: requests the kubelet's serving certificate from the cluster. */
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../../machine/kernel/process";
import type { Task } from "../../../../machine/kernel/task";
import { requestCertificate } from "../certificates";

const FILE = "/var/lib/kubelet/pki/kubelet-server-current.pem";

/** Serving CSRs require manual approval. */
export function* requestServingCertificate({ host }: Process, client: RestClient, node: string): Task {
  if (host.disk.read(FILE) === undefined)
    host.disk.write(FILE, yield* requestCertificate(client, node, "server"));
}
