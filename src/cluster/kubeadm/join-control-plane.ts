/** The phases that `--control-plane` adds to `kubeadm join` (cmd/kubeadm/app/cmd/phases/join). */
import { at, textIn, textsIn } from "../../shared/data/record";
import type { GoFlags } from "../../shared/programs/go-flags";
import { RestClient } from "../../kubernetes/client/rest-client";
import type { Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import { makeCertificates } from "../../tools/terminal/programs/kubeadm/init-certs";
import type { ShellIo } from "../../machine/userland/shell/shell-io";
import { unixTime } from "../../machine/userland/text/dates";
import { markControlPlane } from "../bootstrap/addons";
import { ADMIN_CONF, kubeconfig, PKI } from "../bootstrap/certificates";
import { ADDRESSES } from "../topology";
import { adminClient, API_CALL, fetchConfiguration } from "./admin-client";
import { manifestsFor, writeManifests } from "./manifests";
import {
  CONTROL_PLANE_CHECKS,
  fail,
  isSkipped,
  logPhase,
  markedMessage,
  PHASE_TIMEOUT,
  preflight,
  retryUntilOk,
  send,
} from "./phases";
import { downloadCerts, missingSharedFile } from "./shared-certs";
import { StackedEtcd } from "./stacked-etcd";

const ETCD_CHECKS = 8;
const ETCD_CHECK_INTERVAL = 5 * SECOND;

const KUBECONFIG_USERS = {
  admin: "kubernetes-admin",
  "controller-manager": "system:kube-controller-manager",
  scheduler: "system:kube-scheduler",
};

const SUCCESS = `
This node has joined the cluster and a new control plane instance was created:

* Certificate signing request was sent to apiserver and approval was received.
* The Kubelet was informed of the new secure connection details.
* Control plane label and taint were applied to the new node.
* The Kubernetes control plane instances scaled up.
* A new etcd member was added to the local/stacked etcd cluster.

To start administering your cluster from this node, you need to run the following as a regular user:

\tmkdir -p $HOME/.kube
\tsudo cp -i ${ADMIN_CONF} $HOME/.kube/config
\tsudo chown $(id -u):$(id -g) $HOME/.kube/config

Run 'kubectl get nodes' to see this node join the cluster.

`;

const unmetCondition = (error: string): string => `
One or more conditions for hosting a new control plane instance is not satisfied.

${error}

Please ensure that:
* The cluster has a stable controlPlaneEndpoint address.
* The certificates that must be shared among control plane instances are provided.
`;

/** A join phase, which returns an error message if it fails. */
type Phase = () => Task<string | undefined>;

/** The phases that a master has in common with a worker. */
export interface KubeletPhases {
  readonly start: Phase;
  readonly waitForBootstrap: Phase;
}

export function* joinControlPlane(
  io: ShellIo,
  flags: GoFlags,
  bootstrapClient: RestClient,
  kubelet: KubeletPhases,
): Task<number> {
  const fetched = yield* fetchConfiguration(bootstrapClient);
  if (!fetched.ok)
    return fail(io, `unable to fetch the kubeadm-config ConfigMap: ${fetched.error}`, "preflight");
  const configuration = fetched.value;
  if (!isSkipped(flags, "preflight") && !(yield* checkConditions(io, flags, configuration))) return 1;
  const { host } = io.process;
  const key = flags.value("certificate-key");
  const asAdmin = (phase: (api: RestClient) => Task<string | undefined>): Phase =>
    function* run() {
      const api = yield* adminClient(io);
      return api.ok ? yield* phase(api.value) : api.error;
    };
  const phases: Readonly<Record<string, Phase>> = {
    *"control-plane-prepare/download-certs"() {
      const error = key ? yield* downloadCerts(io, bootstrapClient, key) : undefined;
      return error && `error downloading certs: ${error}`;
    },
    "control-plane-prepare/certs": () => writeCertificates(io, configuration),
    "control-plane-prepare/kubeconfig": () => writeKubeconfigs(io, configuration),
    *"control-plane-prepare/control-plane"() {
      writeManifests(io, manifestsFor(host, configuration), (file) => file !== "etcd.yaml");
      return undefined;
    },
    "check-etcd": asAdmin((api) => checkEtcd(io, api)),
    "kubelet-start": kubelet.start,
    "etcd-join": asAdmin(function* etcdJoin(api) {
      const error = yield* joinEtcd(io, api, configuration);
      return error && `error creating local etcd static pod manifest file: ${error}`;
    }),
    "kubelet-wait-bootstrap": kubelet.waitForBootstrap,
    "control-plane-join/mark-control-plane": asAdmin((api) => {
      io.out(`${markedMessage(host.name)}\n`);
      return retryUntilOk(io, () => send(api, markControlPlane(host.name), API_CALL));
    }),
    "wait-control-plane": () => waitForComponents(io),
  };
  for (const [name, phase] of Object.entries(phases)) {
    if (isSkipped(flags, name)) continue;
    const error = yield* phase();
    if (error !== undefined) return fail(io, error, name);
    yield* host.disk.fsync();
  }
  io.out(SUCCESS);
  return 0;
}

function* checkConditions(io: ShellIo, flags: GoFlags, configuration: unknown): Task<boolean> {
  const missing = flags.value("certificate-key") ? undefined : missingSharedFile(io);
  const error = textIn(configuration, "controlPlaneEndpoint")
    ? missing
    : "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address";
  if (error !== undefined) {
    fail(io, unmetCondition(error), "preflight");
    return false;
  }
  const checks = { ...CONTROL_PLANE_CHECKS, ignored: flags.all("ignore-preflight-errors") };
  return yield* preflight(io, checks, " before initializing the new control plane instance");
}

function endpointOf(configuration: unknown): readonly [host: string, port: string] {
  const [host = "", port = String(ADDRESSES.apiPort)] = textIn(configuration, "controlPlaneEndpoint").split(
    ":",
  );
  return [host, port];
}

function* writeCertificates(io: ShellIo, configuration: unknown): Task<string | undefined> {
  logPhase(io, "certs", `Using certificateDir folder "${PKI}"`);
  const missing = missingSharedFile(io);
  if (missing !== undefined) return missing;
  const names = [endpointOf(configuration)[0], ...textsIn(at(configuration, "apiServer.certSANs"))];
  yield* makeCertificates({ ...io, args: ["all", `--apiserver-cert-extra-sans=${names.join(",")}`] });
  logPhase(io, "certs", `Valid certificates and keys now exist in "${PKI}"`, 'Using the existing "sa" key');
  return undefined;
}

function* writeKubeconfigs(io: ShellIo, configuration: unknown): Task<undefined> {
  logPhase(io, "kubeconfig", "Generating kubeconfig files", 'Using kubeconfig folder "/etc/kubernetes"');
  const now = Math.floor(unixTime(io.process.wallTime));
  for (const [name, user] of Object.entries(KUBECONFIG_USERS)) {
    const path = `/etc/kubernetes/${name}.conf`;
    const api = name === "admin" ? endpointOf(configuration) : [io.process.host.ip, ADDRESSES.apiPort];
    if (io.files.isFile(path)) logPhase(io, "kubeconfig", `Using existing kubeconfig file: "${path}"`);
    else {
      io.files.write(path, kubeconfig(user, api.join(":"), now));
      logPhase(io, "kubeconfig", `Writing "${name}.conf" kubeconfig file`);
    }
  }
  return undefined;
}

function* checkEtcd(io: ShellIo, api: RestClient): Task<string | undefined> {
  logPhase(io, "check-etcd", "Checking that the etcd cluster is healthy");
  const etcd = yield* StackedEtcd.connect(io, api);
  if (!etcd.ok) return etcd.error;
  const error = yield* etcd.value.checkHealth();
  return error && `etcd cluster is not healthy: ${error}`;
}

/** As upstream, a failure rolls nothing back: the learner stays a member until it is removed. */
function* joinEtcd(io: ShellIo, api: RestClient, configuration: unknown): Task<string | undefined> {
  const { host } = io.process;
  const etcd = yield* StackedEtcd.connect(io, api);
  if (!etcd.ok) return etcd.error;
  const added = yield* etcd.value.addLearner();
  if (!added.ok) return added.error;
  const own = added.value.find(({ ip }) => ip === host.ip);
  if (own === undefined) return "no member id found for peer URL";
  logPhase(io, "etcd", "Announced new etcd member joining to the existing etcd cluster");
  const members = added.value.map(({ id, name, ip }) =>
    id === own.id ? host : { name: name || id.toString(16), ip },
  );
  writeManifests(io, manifestsFor(host, configuration, members), (file) => file === "etcd.yaml", "etcd");
  yield* host.disk.fsync();
  const promoted = yield* etcd.value.promote(own.id);
  if (!promoted.ok) return promoted.error;
  logPhase(io, "etcd", "Waiting for the new etcd member to join the cluster. This can take up to 40s");
  for (let i = 0; i < ETCD_CHECKS; i++) {
    if (i > 0) yield ETCD_CHECK_INTERVAL;
    if ((yield* etcd.value.checkHealth()) === undefined) return undefined;
  }
  return "timeout waiting for etcd cluster to be available";
}

function* waitForComponents(io: ShellIo): Task<string | undefined> {
  const { process } = io;
  const start = process.now;
  const log = (line: string): void => logPhase(io, "control-plane-check", line);
  log("Waiting for healthy control plane components. This can take up to 4m0s");
  for (const [name, ip, port, path] of [
    ["kube-apiserver", process.host.ip, ADDRESSES.apiPort, "/livez"],
    ["kube-controller-manager", "127.0.0.1", 10_257, "/healthz"],
    ["kube-scheduler", "127.0.0.1", 10_259, "/livez"],
  ] as const) {
    const url = `https://${ip}:${port}${path}`;
    log(`Checking ${name} at ${url}`);
    const identity = { commonName: KUBECONFIG_USERS.admin, organizations: ["system:masters"] };
    const client = new RestClient(process, { ip, port, identity, userAgent: "kubeadm" });
    const probe: Phase = () => send(client, { method: "GET", path }, API_CALL);
    const error = yield* retryUntilOk(io, probe, start + PHASE_TIMEOUT - process.now);
    if (error !== undefined)
      return `failed while waiting for the control plane to start: ${name} check failed at ${url}: ${error}`;
    log(`${name} is healthy after ${(process.now - start) / SECOND}s`);
  }
  return undefined;
}
