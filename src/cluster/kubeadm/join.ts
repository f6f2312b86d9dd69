/** `kubeadm join`: discovers and verifies a cluster, then adds a blank machine to it as a worker or master. */
import { sha256 } from "../../shared/encoding/digests";
import { tryGoFlags, type GoFlags } from "../../shared/programs/go-flags";
import { err, ok, type Result } from "../../shared/result";
import { BOOTSTRAP_TOKEN } from "../../shared/pki/bootstrap-token";
import { configMaps } from "../../kubernetes/api/kinds/config-map";
import { nodes } from "../../kubernetes/api/kinds/node";
import { decodeBase64 } from "../../shared/encoding/base64";
import { conditionStatus } from "../../kubernetes/api/objects/meta";
import { detachedSignature, SIGNATURE_PREFIX } from "../../shared/pki/detached-signature";
import { readCertificate } from "../../shared/pki/read-certificate";
import { PORTS } from "../../shared/kubernetes/ports";
import { RestClient, type RestClientOptions } from "../../kubernetes/client/rest-client";
import { TIMED_OUT, within, type Task } from "../../machine/kernel/task";
import { MINUTE } from "../../machine/kernel/time";
import { requestCertificate } from "../../kubernetes/node/kubelet/certificates";
import { KUBECONFIG } from "../../kubernetes/node/kubelet/launch";
import { resolve } from "../../machine/userland/network/resolver";
import type { ShellIo } from "../../machine/userland/shell/shell-io";
import { PKI } from "../bootstrap/certificates";
import {
  COMMON_FLAGS,
  fail,
  isPort,
  isSkipped,
  PHASE_TIMEOUT,
  preflight,
  logPhase,
  startKubelet,
  retryUntilOk,
} from "./phases";
import { certificateKeyProblem } from "../../tools/terminal/programs/kubeadm/certificate-key";
import { READING_CONFIGURATION } from "./admin-client";
import { joinControlPlane, type KubeletPhases } from "./join-control-plane";

const CA_FILE = `${PKI}/ca.crt`;
const DISCOVERY_TIMEOUT = 5 * MINUTE;

const FLAGS = `token,discovery-token= discovery-token-ca-cert-hash= discovery-token-unsafe-skip-ca-verification
  control-plane certificate-key= apiserver-advertise-address= node-name= skip-phases= ${COMMON_FLAGS}`;

function usageError({ process: { host } }: ShellIo, flags: GoFlags): string | undefined {
  if (flags.rest[0] === "phase") return "in Kubarium join cannot run a single phase: use --skip-phases";
  if (flags.has("control-plane") !== (host.kind === "master"))
    return `in Kubarium masters join with --control-plane and workers without it: ${host.name} is a ${host.kind}`;
  if (flags.has("control-plane")) {
    if (![undefined, "0.0.0.0", host.ip].includes(flags.value("apiserver-advertise-address")))
      return `the API server's address must be that of this machine: ${host.ip}`;
    const problem = certificateKeyProblem(flags.value("certificate-key"), "controlPlane.certificateKey");
    if (problem !== undefined) return problem;
  }
  const token = flags.value("token");
  if (flags.rest.length === 0 || token === undefined)
    return 'discovery: Invalid value: "": bootstrapToken or file must be set';
  if (!BOOTSTRAP_TOKEN.test(token))
    return 'discovery.bootstrapToken.token: Invalid value: "": the bootstrap token is invalid';
  if (!flags.has("discovery-token-ca-cert-hash") && !flags.has("discovery-token-unsafe-skip-ca-verification"))
    return (
      'discovery.bootstrapToken: Invalid value: "": using token-based discovery without caCertHashes can be ' +
      "unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass " +
      "--discovery-token-unsafe-skip-ca-verification flag to continue"
    );
  const name = flags.value("node-name") ?? host.name;
  return name === host.name ? undefined : `in Kubarium the node name must match the hostname: ${host.name}`;
}

/** Reads the cluster's CA and API address from `cluster-info`, and verifies the token's signature. */
function* discover(
  io: ShellIo,
  anonymousClient: RestClient,
  flags: GoFlags,
): Task<Result<{ readonly authority: string; readonly api: string }, string>> {
  const [id = "", secret = ""] = (flags.value("token") ?? "").split(".");
  let data: Readonly<Record<string, string>> = {};
  function* fetchClusterInfo(): Task<string | undefined> {
    const info = yield* anonymousClient.get(configMaps, "kube-public", "cluster-info");
    if (!info.ok) return `failed to request the cluster-info ConfigMap: ${info.error.message}`;
    data = info.value.data ?? {};
    return data[SIGNATURE_PREFIX + id] === undefined
      ? `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`
      : undefined;
  }
  const error = yield* retryUntilOk(io, fetchClusterInfo, DISCOVERY_TIMEOUT);
  if (error !== undefined) return err(error);
  const { kubeconfig = "" } = data;
  if (data[SIGNATURE_PREFIX + id] !== detachedSignature(kubeconfig, id, secret))
    return err("failed to verify JWS signature of received cluster info object, can't trust this API Server");
  const authority = decodeBase64(/certificate-authority-data: (\S+)/.exec(kubeconfig)?.[1] ?? "") ?? "";
  const hash = `sha256:${sha256(readCertificate(authority)?.publicKey ?? [])}`;
  if (flags.has("discovery-token-ca-cert-hash") && !flags.all("discovery-token-ca-cert-hash").includes(hash))
    return err(
      `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hash}" are pinned`,
    );
  return ok({ authority, api: /server: https:\/\/(\S+)/.exec(kubeconfig)?.[1] ?? "" });
}

interface KubeletSetup {
  readonly bootstrapClient: RestClient;
  readonly asNode: RestClient;
  readonly authority: string;
  readonly api: string;
  readonly configuration: string;
}

function kubeletPhases(io: ShellIo, setup: KubeletSetup): KubeletPhases {
  const { process } = io;
  const { name } = process.host;
  let hasTimedOut = false;
  return {
    *start() {
      const before = yield* setup.asNode.get(nodes, undefined, name);
      if (before.ok && conditionStatus(before.value.status.conditions, "Ready") === "True")
        return (
          `a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the ` +
          "existing Node or change the name of this new joining Node"
        );
      io.files.write(CA_FILE, setup.authority);
      // Upstream, the kubelet requests the certificate, with the same token, so a timeout fails the later phase.
      const request = process.spawn("bootstrap", requestCertificate(setup.bootstrapClient, name, "client"));
      const pair = yield* within(request.done, PHASE_TIMEOUT);
      request.cancel();
      if (pair === TIMED_OUT) hasTimedOut = true;
      else {
        startKubelet(io, setup.configuration, setup.api, pair);
        yield* process.host.disk.fsync();
      }
      return undefined;
    },
    *waitForBootstrap() {
      if (hasTimedOut) return "timed out waiting for the condition";
      logPhase(io, "kubelet-start", "Waiting for the kubelet to perform the TLS Bootstrap");
      return yield* retryUntilOk(io, function* isKnown() {
        const node = yield* setup.asNode.get(nodes, undefined, name);
        return node.ok ? undefined : node.error.message;
      });
    },
  };
}

export function* join(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, FLAGS);
  const problem = flags.problem ?? usageError(io, flags);
  if (problem !== undefined) return fail(io, problem);
  const isMaster = flags.has("control-plane");
  // An administrator may have copied the CA to a master.
  const files = isMaster ? [KUBECONFIG] : [KUBECONFIG, CA_FILE];
  const checks = {
    ports: [PORTS.kubelet.port],
    files,
    folders: [],
    ignored: flags.all("ignore-preflight-errors"),
  };
  if (!isSkipped(flags, "preflight") && !(yield* preflight(io, checks))) return 1;
  const { process } = io;
  const { name } = process.host;
  const [server = "", port] = (flags.rest[0] ?? "").split(":");
  if (!isPort(port ?? "")) return fail(io, `address ${flags.rest[0]}: missing port in address`);
  const address = yield* resolve(process, server, io.place.system.names);
  if (!address.ok) return fail(io, `dial tcp: lookup ${server}: no such host`, "preflight");
  const client = (credentials: Partial<RestClientOptions>): RestClient =>
    new RestClient(process, {
      ip: address.value.address,
      port: Number(port),
      userAgent: "kubeadm",
      ...credentials,
    });
  const found = yield* discover(io, client({}), flags);
  if (!found.ok)
    return fail(io, `couldn't validate the identity of the API Server: ${found.error}`, "preflight");
  logPhase(io, "preflight", READING_CONFIGURATION);
  const bootstrapClient = client({ token: () => flags.value("token") });
  const settings = yield* bootstrapClient.get(configMaps, "kube-system", "kubelet-config");
  if (!settings.ok)
    return fail(io, `failed to get component configs: ${settings.error.message}`, "preflight");
  const asNode = client({ identity: { commonName: `system:node:${name}`, organizations: ["system:nodes"] } });
  const kubelet = kubeletPhases(io, {
    bootstrapClient,
    asNode,
    authority: found.value.authority,
    api: isMaster ? `${process.host.ip}:${PORTS.apiServer.port}` : found.value.api,
    configuration: settings.value.data?.["kubelet"] ?? "",
  });
  if (isMaster) return yield* joinControlPlane(io, flags, bootstrapClient, kubelet);
  for (const [phase, run] of [
    ["kubelet-start", kubelet.start],
    ["kubelet-wait-bootstrap", kubelet.waitForBootstrap],
  ] as const) {
    const error = isSkipped(flags, phase) ? undefined : yield* run();
    if (error !== undefined) return fail(io, error, phase);
  }
  io.out(
    "\nThis node has joined the cluster:\n" +
      "* Certificate signing request was sent to apiserver and a response was received.\n" +
      "* The Kubelet was informed of the new secure connection details.\n\n" +
      "Run 'kubectl get nodes' on the control-plane to see this node join the cluster.\n\n",
  );
  return 0;
}
