/** The CSR flow from a user's key to authorized requests, and the handling of unsigned CSRs. */
import { beforeAll, describe, expect, it } from "vitest";
import { decodeBase64, encodeBase64 } from "../../../shared/encoding/base64";
import { EPOCH_SECONDS } from "../../../shared/pki/authorities";
import { keyText, newKey } from "../../../shared/pki/keys";
import { NO_NAMES, type AltNames, type Subject } from "../../../shared/pki/names";
import { readCertificate } from "../../../shared/pki/read-certificate";
import { requestText } from "../../../shared/pki/request";
import type { CertificateSigningRequest, Status } from "../../api/types";
import { MINUTE, SECOND } from "../../../machine/kernel/time";
import { KubectlStation } from "../../../testing/harness/kubectl";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";

const PATH = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
const KEY = newKey("rsa:2048", "jane");
let world: ClusterHarness;
let station: KubectlStation;

beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  station = new KubectlStation(world);
});

function createCsr(name: string, subject: Subject, spec: object = {}, names: AltNames = NO_NAMES) {
  const request = encodeBase64(requestText({ subject, names }, KEY));
  const body = {
    metadata: { name },
    spec: { request, signerName: "kubernetes.io/kube-apiserver-client", usages: ["client auth"], ...spec },
  };
  return world.request({ method: "POST", path: PATH, body });
}

const csr = (name: string) => world.get(`${PATH}/${name}`).body as unknown as CertificateSigningRequest;
const failureOf = (name: string) =>
  csr(name).status.conditions?.find(({ type }) => type === "Failed")?.message;

describe("a CertificateSigningRequest", () => {
  it("yields a certificate that authenticates for the requested duration", () => {
    createCsr(
      "jane",
      [
        ["O", "dev"],
        ["CN", "jane"],
      ],
      { expirationSeconds: 3600 },
    );
    world.run(5 * SECOND);
    expect(csr("jane").status.certificate).toBeUndefined();
    expect(station.run("certificate approve jane").out).toContain("jane approved");
    world.run(5 * SECOND);
    expect(station.run("get csr jane --no-headers").out).toContain("Approved,Issued");
    const text = decodeBase64(csr("jane").status.certificate ?? "") ?? "";
    const certificate = readCertificate(text);
    expect(certificate?.publicKey).toEqual(KEY.publicKey);
    expect(certificate?.notAfter).toBe(EPOCH_SECONDS + Math.floor((world.now - 5 * SECOND) / SECOND) + 3600);
    station.files.set("/home/operator/jane.crt", text);
    station.files.set("/home/operator/jane.key", keyText(KEY));
    station.run("config set-credentials jane --client-certificate=jane.crt --client-key=jane.key");
    station.run("config set-context jane --cluster=kubarium --user=jane");
    expect(station.run("auth whoami --context jane -o jsonpath={.status.userInfo.groups}").out).toBe(
      '["dev","system:authenticated"]',
    );
    expect(station.run("get pods --context jane").err).toBe(
      'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource "pods" in API group "" ' +
        'in the namespace "default"\n',
    );
    station.run("create rolebinding jane --clusterrole=view --group=dev");
    expect(station.run("auth can-i list pods --context jane").out).toBe("yes\n");
    station.files.set("/home/operator/jane.key", keyText(newKey("rsa:2048", "another")));
    expect(station.run("get pods --context jane").err).toBe(
      "error: tls: private key does not match public key\n",
    );
    station.files.set("/home/operator/jane.key", keyText(KEY));
    world.run(61 * MINUTE);
    expect(station.run("get pods --context jane").err).toContain("You must be logged in to the server");
    expect(world.get(`${PATH}/jane`).status).toBe(404);
  });

  it("is rejected for system:masters", () => {
    const response = createCsr("root", [
      ["O", "system:masters"],
      ["CN", "me"],
    ]);
    expect(response.status).toBe(403);
    expect((response.body as unknown as Status).message).toContain(
      "use of kubernetes.io/kube-apiserver-client signer with system:masters group is not allowed",
    );
  });

  it("fails if its signer rejects it, and stays unsigned with an unknown signer", () => {
    const serving = {
      signerName: "kubernetes.io/kubelet-serving",
      usages: ["digital signature", "server auth"],
    };
    const node: Subject = [
      ["O", "system:nodes"],
      ["CN", "system:node:worker-1"],
    ];
    createCsr("usage", [["CN", "x"]], { usages: ["client auth", "server auth"] });
    createCsr("nameless", node, serving);
    createCsr("node", node, serving, { ...NO_NAMES, dns: ["worker-1"] });
    createCsr("foreign", [["CN", "x"]], { signerName: "example.com/mine" });
    station.run("certificate approve usage nameless node foreign");
    world.run(5 * SECOND);
    expect(failureOf("usage")).toBe("invalid usage for client certificate: server auth");
    expect(failureOf("nameless")).toBe("DNS or IP subjectAltName is required");
    expect(csr("node").status.certificate).toBeDefined();
    expect(csr("foreign").status.certificate).toBeUndefined();
  });
});
