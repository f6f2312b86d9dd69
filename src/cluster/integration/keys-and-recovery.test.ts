/** Keys, certificates and disaster recovery of the control plane, driven from the operator's terminal. */
import { describe, expect, it } from "vitest";
import { encodeBase64 } from "../../shared/encoding/base64";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const PKI = "/etc/kubernetes/pki";
const MANIFESTS = "/etc/kubernetes/manifests";
const ETCDCTL = "source etcd.env; etcdctl";

class Admin {
  readonly world: ClusterHarness;
  readonly #operator: Operator;

  constructor(masters = 1) {
    this.world = new ClusterHarness({ masters, workers: 1, workload: "none" });
    this.#operator = new Operator(this.world);
  }

  run(line: string): string {
    return this.#operator.type(line, 4000).screen.trim();
  }

  ssh(line: string, master = 1): string {
    return this.run(`ssh master-${master} 'cd ${PKI}; ${line}'`);
  }

  addFlag(component: string, flag: string, master = 1): void {
    this.ssh(
      `sed -i "s#^    - ${component}\\$#&\\n    - --${flag}#" ${MANIFESTS}/${component}.yaml; sleep 60`,
      master,
    );
  }

  /** Moves the manifest away and back, which avoids the restart back-off. */
  restart(component = "kube-apiserver"): void {
    this.ssh(
      `mv ${MANIFESTS}/${component}.yaml /tmp; sleep 25; mv /tmp/${component}.yaml ${MANIFESTS}; sleep 45`,
    );
  }

  logs(component = "kube-apiserver", master = 1): string {
    return this.ssh(`crictl logs $(crictl ps -a --name ${component} -q | head -1)`, master);
  }

  setProviders(...providers: string[]): void {
    const type = "apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration";
    const resources = `[{resources: [secrets], providers: [${providers.join()}]}]`;
    this.ssh(`echo "{${type}, resources: ${resources}}" > enc.yaml`);
  }

  statusWith(token: string, master = 1): string {
    return this.run(
      `curl -sk -o /dev/null -w '%{http_code}' -H "Authorization: Bearer ${token}" https://10.0.0.1${master}:6443/api`,
    );
  }
}

const provider = (type: string, name: string, fill: string): string =>
  `{${type}: {keys: [{name: ${name}, secret: ${encodeBase64(fill.repeat(32))}}]}}`;
const ONE = provider("aescbc", "one", "a");
const TWO = provider("aescbc", "two", "b");
const IDENTITY = "{identity: {}}";
const GET = "kubectl get secret old -o name";

function withEncryptedSecret(masters = 1): Admin {
  const admin = new Admin(masters);
  admin.setProviders(ONE, IDENTITY);
  admin.addFlag("kube-apiserver", `encryption-provider-config=${PKI}/enc.yaml`);
  admin.run("kubectl create secret generic old --from-literal=a=b -s https://10.0.0.11:6443");
  return admin;
}

describe("encryption at rest", () => {
  it.each([
    ["no matching key was found for the provided AES transformer", TWO],
    ["invalid padding on input", provider("aescbc", "one", "b")],
    ["no matching prefix found", IDENTITY],
  ])("fails with '%s' until the key is restored", (error, replacement) => {
    const admin = withEncryptedSecret();
    admin.setProviders(replacement, IDENTITY);
    admin.restart();
    expect(admin.run(GET)).toContain(`Internal error occurred: ${error}`);
    expect(admin.run("kubectl delete secret old")).toContain(error);
    expect(admin.run("kubectl get secrets -l x")).toContain(`"/registry/secrets/default/old": ${error}`);
    expect(admin.run("kubectl get secrets -n kube-public")).toContain("No resources");
    expect(admin.run("kubectl get --raw /api/v1/secrets?watch=1")).toContain("(re)initializing");
    expect(admin.run("curl -sk https://10.0.0.11:6443/readyz")).toContain("[-]informer-sync");
    expect(admin.logs()).toContain("cacher (secrets): unexpected ListAndWatch error");
    admin.setProviders(replacement, ONE, IDENTITY);
    admin.restart();
    expect(admin.run(GET)).toBe("secret/old");
  });

  it("does not block other requests, and recovers when the value is deleted from etcd", () => {
    const admin = withEncryptedSecret();
    admin.setProviders(TWO, IDENTITY);
    admin.restart();
    admin.run("kubectl create secret generic new; kubectl create deploy web --image=nginx; sleep 90");
    expect(admin.run("kubectl get pods")).toContain("Running");
    admin.run(`${ETCDCTL} del /registry/secrets/default/old; sleep 10`);
    expect(admin.run("kubectl get secrets -o name; kubectl get --raw /readyz")).toBe("secret/new\nok");
  });

  it("drops the old key safely only after a rewrite, also with automatic reload", () => {
    const admin = withEncryptedSecret();
    admin.addFlag("kube-apiserver", "encryption-provider-config-automatic-reload=true");
    admin.setProviders(TWO);
    expect(admin.run(GET)).toContain("InternalError");
    admin.setProviders(TWO, ONE, IDENTITY);
    admin.run("kubectl get secrets -A -o json | kubectl replace -f -");
    admin.setProviders(TWO);
    admin.restart();
    expect(admin.run("kubectl get secrets -o name")).toBe("secret/old");
  });

  it("fails only on the servers that lack the configuration", () => {
    const admin = withEncryptedSecret(3);
    expect(admin.run(`${GET} -s https://10.0.0.11:6443`)).toBe("secret/old");
    expect(admin.run("kubectl get secrets -s https://10.0.0.12:6443")).toContain(
      "identity transformer tried",
    );
  });
});

describe("ServiceAccount keys", () => {
  const REPLACE =
    "cp sa.pub old.pub; openssl genrsa -out sa.key 2048; openssl rsa -in sa.key -pubout -out sa.pub";
  const TOKEN = "kubectl create token default -s https://10.0.0.11:6443";

  it("rejects old tokens on the restarted server, until it also has the old public key", () => {
    const admin = new Admin(3);
    const old = admin.run(TOKEN);
    admin.ssh(REPLACE);
    expect(admin.statusWith(old)).toBe("200");
    admin.restart();
    const tokens = [old, admin.run(TOKEN)];
    expect(tokens.map((token) => admin.statusWith(token))).toEqual(["401", "200"]);
    expect(tokens.map((token) => admin.statusWith(token, 2))).toEqual(["200", "401"]);
    expect(admin.logs()).toContain("invalid signature");
    admin.addFlag("kube-apiserver", `service-account-key-file=${PKI}/old.pub`);
    expect(tokens.map((token) => admin.statusWith(token))).toEqual(["200", "200"]);
  });

  it("needs the matching public key, reads several keys per file, and rejects an invalid file", () => {
    const admin = new Admin();
    admin.ssh("openssl genrsa -out sa.key 2048");
    admin.restart();
    const token = admin.run(TOKEN);
    expect(admin.statusWith(token)).toBe("401");
    admin.ssh("openssl rsa -in sa.key -pubout >> sa.pub");
    admin.restart();
    expect(admin.statusWith(token)).toBe("200");
    admin.ssh("echo broken > sa.pub");
    admin.restart();
    expect(admin.logs()).toContain("does not contain any valid RSA or ECDSA public keys");
  });

  it("gives pods and token Secrets valid tokens again when those are reissued", () => {
    const admin = new Admin();
    const metadata = "{name: t, annotations: {kubernetes.io/service-account.name: default}}";
    const head = "apiVersion: v1\nkind: Secret\ntype: kubernetes.io/service-account-token";
    const create = `echo '${head}\nmetadata: ${metadata}' | kubectl create -f -`;
    const statuses = (): string[] =>
      [
        "kubectl exec p -- cat /var/run/secrets/kubernetes.io/serviceaccount/token",
        "kubectl get secret t -o jsonpath={.data.token} | base64 -d",
      ].map((line) => admin.statusWith(admin.run(line)));
    admin.run(`${create}; kubectl run p --image=nginx; sleep 30`);
    expect(statuses()).toEqual(["200", "200"]);
    admin.ssh(REPLACE);
    admin.restart();
    expect(statuses()).toEqual(["401", "401"]);
    admin.restart("kube-controller-manager");
    admin.run(`kubectl delete secret t; ${create}; sleep 2900`);
    expect(statuses()).toEqual(["200", "200"]);
  });
});

it("refuses new connections to etcd while its certificate is expired", () => {
  const admin = new Admin();
  admin.ssh(
    "cd etcd; openssl req -new -key server.key -subj /CN=master-1 -out /tmp/r; " +
      "openssl x509 -req -in /tmp/r -CA ca.crt -CAkey ca.key -days 0 -out server.crt; sleep 5",
  );
  expect(admin.run("kubectl create configmap a")).toContain("created");
  expect(admin.run(`${ETCDCTL} member list`)).toContain("certificate has expired");
  expect(admin.run(`${ETCDCTL} member list --insecure-skip-tls-verify`)).toContain("started");
  admin.restart("etcd");
  expect(admin.logs()).toMatch(/createTransport failed.*certificate has expired/);
  expect(admin.run("kubectl create configmap b")).not.toContain("created");
  admin.ssh("kubeadm certs renew etcd-server; sleep 120");
  expect(admin.run("kubectl create configmap c")).toContain("created");
});

it("gives a new id to an etcd member that is removed and added again", () => {
  const admin = new Admin(3);
  admin.ssh(`mv ${MANIFESTS}/etcd.yaml /tmp; sleep 30; rm -rf /var/lib/etcd/member`, 3);
  admin.run(`${ETCDCTL} member remove 3; sleep 10`);
  expect(admin.run(`${ETCDCTL} member add master-3 --peer-urls=https://10.0.0.13:2380`)).toContain(
    " 4 added",
  );
  const join = "/initial-cluster-state/d; s#initial-cluster=.*#&\\n    - --initial-cluster-state=existing#";
  admin.ssh(`sed "${join}" /tmp/etcd.yaml > ${MANIFESTS}/etcd.yaml; sleep 60`, 3);
  expect(admin.run(`${ETCDCTL} endpoint health 2>&1 | grep -c "is healthy"`)).toBe("3");
});

it("sends the restored keys to an etcd member that joins after a restore", () => {
  const admin = new Admin();
  const peer = "https://10.0.0.11:2380";
  const identity = `--name master-1 --initial-cluster master-1=${peer} --initial-advertise-peer-urls ${peer}`;
  const tls = "--cacert etcd/ca.crt --cert etcd/server.crt --key etcd/server.key";
  admin.run("kubectl create configmap kept");
  admin.ssh(`etcdctl snapshot save /tmp/s ${tls}; mv ${MANIFESTS}/etcd.yaml /tmp; sleep 30`);
  admin.ssh(`rm -rf /var/lib/etcd; etcdutl snapshot restore /tmp/s --data-dir /var/lib/etcd ${identity}`);
  admin.ssh(`mv /tmp/etcd.yaml ${MANIFESTS}`);
  admin.restart();
  admin.world.do({ type: "add-master" });
  admin.world.until("the master has joined", () => admin.world.cluster.masterProcedures.length === 0);
  const key = "/registry/configmaps/default/kept";
  expect(admin.ssh(`etcdctl get ${key} --keys-only ${tls}`, 2)).toBe(key);
});

describe("etcd --force-new-cluster", () => {
  const memberCount = (admin: Admin): string => admin.run(`${ETCDCTL} member list | grep -c 2380`);

  it("restores writes on the last member with its committed data, and applies on every start", () => {
    const admin = new Admin(3);
    admin.run("kubectl create configmap before");
    for (const master of [2, 3]) admin.ssh("poweroff -f", master);
    expect(admin.run("sleep 40; kubectl create configmap lost")).not.toContain("created");
    admin.addFlag("etcd", "force-new-cluster");
    expect(admin.run("sleep 60; kubectl create configmap after")).toContain("created");
    expect(admin.run(`${ETCDCTL} member add m --peer-urls=https://10.0.0.19:2380 --learner`)).toContain(
      "added",
    );
    admin.restart("etcd");
    expect(memberCount(admin)).toBe("1");
    expect(admin.run("kubectl get cm before lost after --ignore-not-found -o name")).toBe(
      "configmap/before\nconfigmap/after",
    );
  });

  it.each([1, 3])(
    "on master-%i rejects old members, until one is added with an empty data folder",
    (last) => {
      const admin = new Admin(3);
      admin.addFlag("etcd", "force-new-cluster", last);
      admin.ssh(`sed -i /force-new/d ${MANIFESTS}/etcd.yaml; sleep 90`, last);
      expect(admin.logs("etcd", 2)).toContain("permanently removed");
      expect(memberCount(admin)).toBe("1");
      admin.ssh(`mv ${MANIFESTS}/etcd.yaml /tmp; sleep 30; rm -rf /var/lib/etcd/member`, 2);
      // A removed member accepts connections for a moment after each restart.
      const survivor = `source etcd.env; ETCDCTL_ENDPOINTS=https://10.0.0.1${last}:2379 etcdctl`;
      const added = admin.run(`${survivor} member add master-2 --peer-urls=https://10.0.0.12:2380`);
      expect(added).toContain("added to cluster");
      const peers = [last, 2].map((n) => `master-${n}=https://10.0.0.1${n}:2380`);
      const flags = `initial-cluster=${peers.join()}\\n    - --initial-cluster-state=existing`;
      const join = `/initial-cluster-state/d; s#initial-cluster=.*#${flags}#`;
      admin.ssh(`sed "${join}" /tmp/etcd.yaml > ${MANIFESTS}/etcd.yaml; sleep 120`, 2);
      expect(memberCount(admin)).toBe("2");
      expect(admin.run("kubectl create configmap after")).toContain("created");
    },
  );
});
