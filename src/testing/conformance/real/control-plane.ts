/** The real etcd, API server, controller-manager and scheduler on loopback. Never kubelet or kube-proxy. */
import { execFileSync, spawn, type ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { freePort } from "../../../../.ci/free-port.mjs";
import type { FrozenProcess, Manager } from "./target";

export const LOOPBACK = "127.0.0.1";
/** The address that qemu forwards to the API server. */
export const API_ADDRESS_IN_GUEST = "10.0.2.100";
/** No node has an address of this type, so the API server never dials a node's address from the host. */
const NO_KUBELET_ADDRESS = "--kubelet-preferred-address-types=ExternalDNS";
const SERVICES = "--service-cluster-ip-range=10.96.0.0/12";
const FLAGS = {
  "kube-apiserver": `--advertise-address=${LOOPBACK} --endpoint-reconciler-type=none --cert-dir=. --allow-privileged
    --tls-cert-file=ca.crt --tls-private-key-file=ca.key --client-ca-file=ca.crt --token-auth-file=tokens.csv
    --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction --enable-bootstrap-token-auth
    --service-account-issuer=https://kubernetes.default.svc.cluster.local --service-account-key-file=ca.key
    --service-account-signing-key-file=ca.key ${SERVICES} ${NO_KUBELET_ADDRESS}`,
  "kube-controller-manager": `--secure-port=0 --use-service-account-credentials --root-ca-file=ca.crt
    --service-account-private-key-file=ca.key --cluster-signing-cert-file=ca.crt --cluster-signing-key-file=ca.key
    --controllers=*,bootstrapsigner,tokencleaner --allocate-node-cidrs --cluster-cidr=10.244.0.0/16
    --flex-volume-plugin-dir=flex ${SERVICES}`,
  "kube-scheduler": "--secure-port=0",
};

const running = new Set<ControlPlane>();
process.on("exit", () => running.forEach((plane) => plane.close()));
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));

interface Part {
  readonly program: string;
  readonly flags: string;
  readonly child: ChildProcess;
  leads: boolean;
}

export class ControlPlane {
  readonly folder = mkdtempSync(path.join(tmpdir(), "kubarium-real-"));
  /** The admin token. */
  readonly token = randomUUID();
  readonly binaries: string;
  readonly endpoints: string[] = [];
  port = 0;
  /** Set if a component exited unexpectedly. */
  failure: string | undefined;
  readonly #parts: Part[] = [];

  constructor(binaries: string) {
    this.binaries = binaries;
    running.add(this);
  }

  /** Starts etcd, and an API server connected to its first member. */
  async startApi(members: number, quota = 0): Promise<void> {
    const certificate = `req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=kubernetes
      -addext subjectAltName=IP:${LOOPBACK},IP:${API_ADDRESS_IN_GUEST} -keyout ca.key -out ca.crt`;
    execFileSync("openssl", certificate.split(/\s+/), { cwd: this.folder, stdio: "ignore" });
    this.port = await freePort();
    this.#kubeconfig("admin", this.token, "kubernetes-admin,,system:masters");
    for (const name of ["kube-scheduler", "kube-controller-manager"])
      this.#kubeconfig(name, randomUUID(), `system:${name},`);
    this.#kubeconfig("kubelet", randomUUID(), "system:node:worker-1,,system:nodes", API_ADDRESS_IN_GUEST);
    this.#kubeconfig("kube-proxy", randomUUID(), "system:kube-proxy,", API_ADDRESS_IN_GUEST);
    const urls = (): Promise<string[]> =>
      Promise.all(Array.from({ length: members }, async () => `http://${LOOPBACK}:${await freePort()}`));
    const peers = await urls();
    this.endpoints.push(...(await urls()));
    const all = peers.map((url, i) => `master-${i + 1}=${url}`).join();
    for (const [i, url] of this.endpoints.entries()) {
      const flags = `--name=master-${i + 1} --logger=zap --pre-vote --unsafe-no-fsync --initial-cluster=${all}
        --listen-client-urls=${url} --advertise-client-urls=${url} --quota-backend-bytes=${quota}
        --listen-peer-urls=${peers[i]} --initial-advertise-peer-urls=${peers[i]}`;
      this.#start("etcd", flags);
    }
    this.#component("kube-apiserver", `--secure-port=${this.port} --etcd-servers=${this.endpoints[0]}`);
  }

  /** A single instance runs without leader election, so it survives an etcd outage. */
  startManagers(count: number): void {
    for (const name of ["kube-scheduler", "kube-controller-manager"] as const)
      for (let i = 0; i < count; i++)
        this.#component(name, `--kubeconfig=${name}.conf --leader-elect=${count > 1}`);
  }

  /** Uses SIGSTOP to mimic a dead machine; a killed process would reset its connections. */
  powerEtcd(node: string, on: boolean): void {
    this.#parts
      .find((part) => part.flags.startsWith(`--name=${node} `))
      ?.child.kill(on ? "SIGCONT" : "SIGSTOP");
  }

  killLeader(manager: Manager): void {
    this.#start(manager, this.#signalLeader(manager, "SIGKILL").flags);
  }

  freezeLeader(manager: Manager): FrozenProcess {
    const { child } = this.#signalLeader(manager, "SIGSTOP");
    return { resume: () => void child.kill("SIGCONT"), exitCode: () => child.exitCode ?? undefined };
  }

  #signalLeader(manager: Manager, signal: NodeJS.Signals): Part {
    const leader = this.#parts.find((part) => part.program === manager && part.leads);
    if (leader === undefined) throw new Error(`No ${manager} leads.`);
    leader.leads = false;
    leader.child.kill(signal);
    return leader;
  }

  close(): void {
    for (const { child } of this.#parts) child.kill("SIGKILL");
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    running.delete(this);
  }

  #kubeconfig(file: string, token: string, user: string, address = LOOPBACK): void {
    appendFileSync(path.join(this.folder, "tokens.csv"), `${token},${user}\n`);
    const name = "real";
    const cluster = { server: `https://${address}:${this.port}`, "certificate-authority": "ca.crt" };
    const config = {
      apiVersion: "v1",
      kind: "Config",
      "current-context": name,
      clusters: [{ name, cluster }],
      users: [{ name, user: { token } }],
      contexts: [{ name, context: { cluster: name, user: name } }],
    };
    writeFileSync(path.join(this.folder, `${file}.conf`), JSON.stringify(config));
  }

  #component(program: keyof typeof FLAGS, flags: string): void {
    this.#start(program, `--bind-address=${LOOPBACK} ${FLAGS[program]} ${flags}`);
  }

  #start(program: string, flags: string): void {
    const child = spawn(path.join(this.binaries, program), flags.split(/\s+/), {
      cwd: this.folder,
      env: { HOME: this.folder, GOGC: "200" },
      stdio: ["ignore", "ignore", "pipe"],
    });
    const part: Part = { program, flags, child, leads: false };
    this.#parts.push(part);
    let log = "";
    child.stderr.on("data", (chunk) => {
      log = log.slice(-1000) + String(chunk);
      part.leads ||= !child.killed && /successfully acquired lease/i.test(log);
    });
    child.once("error", (error) => (this.failure ??= error.message));
    child.once("close", () => {
      if (!child.killed) this.failure ??= `${program} has ended:\n${log}`;
    });
  }
}
