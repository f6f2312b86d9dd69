/** `serverTLSBootstrap`: a kubelet asks the cluster for the certificate of its server (`pkg/kubelet/certificate`). */
import { certificateSigningRequests } from "../../../api/kinds/certificate-signing-request";
import { decodeBase64, encodeBase64 } from "../../../api/notation/base64";
import { keyText, newKey } from "../../../api/pki/keys";
import { NO_NAMES } from "../../../api/pki/names";
import { requestText } from "../../../api/pki/request";
import type { RestClient } from "../../../client/rest-client";
import type { Process } from "../../../kernel/process";
import { sleep, type Task } from "../../../kernel/task";
import { SECOND } from "../../../kernel/time";

const FILE = "/var/lib/kubelet/pki/kubelet-server-current.pem";
const PERIOD = 5 * SECOND;

/** No controller approves such a request: it waits for a person. One that is gone is made anew. */
export function* requestServingCertificate(process: Process, client: RestClient, node: string): Task {
  const { disk, ip } = process.host;
  if (disk.read(FILE) !== undefined) return;
  const key = newKey("rsa:2048", `${node} serves ${process.now}`);
  const subject = [
    ["O", "system:nodes"],
    ["CN", `system:node:${node}`],
  ] as const;
  const wanted = {
    apiVersion: "certificates.k8s.io/v1",
    kind: "CertificateSigningRequest",
    metadata: { generateName: "csr-" },
    spec: {
      request: encodeBase64(requestText({ subject, names: { ...NO_NAMES, dns: [node], ips: [ip] } }, key)),
      signerName: "kubernetes.io/kubelet-serving",
      usages: ["digital signature", "key encipherment", "server auth"],
    },
  };
  let name: string | undefined;
  for (;;) {
    const found = yield* name === undefined
      ? client.create(certificateSigningRequests, undefined, wanted)
      : client.get(certificateSigningRequests, undefined, name);
    if (found.ok) {
      const { certificate = "" } = found.value.status;
      if (certificate !== "") return disk.write(FILE, `${decodeBase64(certificate)}${keyText(key)}`);
      name = found.value.metadata.name;
    } else if (found.error.code === 404) name = undefined;
    yield* sleep(PERIOD);
  }
}
