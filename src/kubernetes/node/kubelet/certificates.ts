/** Requests and rotates the kubelet's certificates (`pkg/kubelet/certificate`). */
import { certificateSigningRequests } from "../../api/kinds/certificate-signing-request";
import { klog } from "../../api/klog";
import { decodeBase64, encodeBase64 } from "../../../shared/encoding/base64";
import { EPOCH_SECONDS } from "../../../shared/pki/authorities";
import { holderOf } from "../../../shared/pki/holder";
import { keyText, newKey } from "../../../shared/pki/keys";
import { NO_NAMES } from "../../../shared/pki/names";
import { requestText } from "../../../shared/pki/request";
import type { RestClient } from "../../client/rest-client";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import { KUBELET_PAIR } from "./launch";

const PERIOD = 5 * SECOND;

/** Polls until a certificate is issued, recreating the CSR if it disappears. @returns the certificate and its key */
export function* requestCertificate(
  client: RestClient,
  node: string,
  use: "client" | "server",
): Task<string> {
  const { now, host } = client.process;
  const serves = use === "server";
  const key = newKey("rsa:2048", `${node} ${serves ? "serves" : "asks"} ${now}`);
  const subject = [
    ["O", "system:nodes"],
    ["CN", `system:node:${node}`],
  ] as const;
  const names = serves ? { ...NO_NAMES, dns: [node], ips: [host.ip] } : NO_NAMES;
  const wanted = {
    apiVersion: "certificates.k8s.io/v1",
    kind: "CertificateSigningRequest",
    metadata: { generateName: "csr-" },
    spec: {
      request: encodeBase64(requestText({ subject, names }, key)),
      signerName: `kubernetes.io/${serves ? "kubelet-serving" : "kube-apiserver-client-kubelet"}`,
      usages: ["digital signature", "key encipherment", `${use} auth`],
    },
  };
  let name: string | undefined;
  // A controller approves client certificates at once; serving certificates wait for manual approval.
  for (let wait = serves ? PERIOD : SECOND / 4; ; wait = Math.min(2 * wait, PERIOD)) {
    const found = yield* name === undefined
      ? client.create(certificateSigningRequests, undefined, wanted)
      : client.get(certificateSigningRequests, undefined, name);
    if (found.ok) {
      const { certificate = "" } = found.value.status;
      if (certificate !== "") return `${decodeBase64(certificate)}${keyText(key)}`;
      name = found.value.metadata.name;
    } else if (found.error.code === 404) name = undefined;
    yield wait;
  }
}

/** Authenticates with the certificate on disk. @param rotates request a new one after 70 to 90% of its lifetime */
export function* keepClientCertificate(client: RestClient, node: string, rotates: boolean): Task {
  const { process } = client;
  const { disk } = process.host;
  for (;;) {
    const holder = holderOf(String(disk.read(KUBELET_PAIR)));
    if (holder === undefined) return;
    client.reconnectAs(holder);
    if (!rotates) return;
    const { notBefore = 0, notAfter = 0 } = holder;
    const percent = 70 + process.kernel.rng(`rotation/${node}`).below(21);
    const due = notBefore + Math.floor(((notAfter - notBefore) * percent) / 100);
    yield Math.max(SECOND, (due - EPOCH_SECONDS) * SECOND - process.wallTime);
    process.kernel.setQuiet(false);
    disk.write(KUBELET_PAIR, yield* requestCertificate(client, node, "client"));
    yield* disk.fsync();
    const message =
      "Certificate rotation detected, shutting down client connections to start using new credentials";
    klog(process, "I", "transport.go:147", message);
  }
}
