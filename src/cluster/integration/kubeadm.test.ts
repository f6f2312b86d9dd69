import { describe, expect, it } from "vitest";
import type { ConfigMap } from "../../kubernetes/api/types";
import { readYaml } from "../../kubernetes/api/text/yaml";
import { KUBERNETES_VERSION } from "../../shared/kubernetes/version";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { defaultClusterNetwork } from "../topology";

function parse(text: string): unknown {
  const read = readYaml(text);
  return read.ok ? read.value : undefined;
}

describe("kubeadm", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1 });
  const operator = new Operator(world);
  const onMaster = (line: string) => operator.type(`ssh master-1 "${line}"`, 600);
  const NEXT = KUBERNETES_VERSION.replace(/\d+$/, (patch) => String(Number(patch) + 1));

  it("creates a token and prints the join command", () => {
    const { screen } = onMaster("kubeadm token create --print-join-command");
    const [, token = ""] =
      /^kubeadm join 10\.0\.0\.10:6443 --token (\w{6}\.\w{16}) --discovery-token-ca-cert-hash sha256:\w{64} \n$/.exec(
        screen,
      ) ?? [];
    expect(onMaster("kubeadm token list").screen).toMatch(
      new RegExp(`\n${token} +23h +2026-01-02T.*signing +<none> +system:`),
    );
    // Compute the CA hash with the documented openssl command.
    const hash = /sha256:(\w+)/.exec(screen)?.[1] ?? "";
    const der = "openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex";
    expect(onMaster(`openssl x509 -pubkey -in /etc/kubernetes/pki/ca.crt | ${der}`).screen).toContain(hash);
    expect(operator.type("kubectl get secrets -n kube-system").screen).toContain(
      "bootstrap.kubernetes.io/token",
    );
    expect(onMaster(`kubeadm token delete ${token}`).screen).toBe(
      `bootstrap token "${token.slice(0, 6)}" deleted\n`,
    );
    expect(onMaster("kubeadm token list").screen).toBe("");
  });

  it("parses --ttl as a duration", () => {
    const { screen } = onMaster("kubeadm token create --ttl 1h30m");
    expect(onMaster("kubeadm token list").screen).toMatch(
      new RegExp(`${screen.trim()} +1h +2026-01-01T01:3`),
    );
    for (const [ttl, why] of [
      ["30", 'missing unit in duration "30"'],
      ["soon", 'invalid duration "soon"'],
      ["9999999h", 'invalid duration "9999999h"'],
    ])
      expect(onMaster(`kubeadm token create --ttl ${ttl}`).screen).toContain(
        `invalid argument "${ttl}" for "--ttl" flag: time: ${why}\n`,
      );
  });

  it("reports certificate expiry, and renews a certificate", () => {
    expect(onMaster("kubeadm certs check-expiration").screen).toMatch(
      /\napiserver +Jan 01, 2027 00:00 UTC +364d +ca +no\n/,
    );
    operator.type("sleep 60");
    expect(onMaster("kubeadm certs renew apiserver").screen).toContain(
      "certificate for serving the Kubernetes API renewed\n",
    );
    const dates = "openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver.crt";
    expect(onMaster(dates).screen).toMatch(/^notAfter=Jan {2}1 00:0[^0].* 2027 GMT\n$/);
  });

  it("renews all certificates, and generates CSRs for an external CA", () => {
    expect(onMaster("kubeadm certs renew all").screen.match(/^certificate .* renewed$/gm)).toHaveLength(11);
    const front = "openssl x509 -noout -issuer -in /etc/kubernetes/pki/front-proxy-client.crt";
    expect(onMaster(front).screen).toBe("issuer=CN = front-proxy-ca\n");
    expect(onMaster("kubeadm certs renew all --csr-only").screen).toContain("unknown flag: --csr-only\n");
    onMaster("kubeadm certs generate-csr --kubeconfig-dir /tmp/conf --cert-dir /tmp/pki");
    expect(onMaster("openssl req -noout -subject -in /tmp/pki/etcd/server.csr").screen).toContain("master-1");
    expect(onMaster("ls /tmp/conf").screen).toContain("scheduler.conf.csr");
  });

  it("regenerates missing certificates", () => {
    onMaster("rm /etc/kubernetes/pki/apiserver.*");
    expect(onMaster("kubeadm init phase certs apiserver").screen).toMatch(
      /^\[certs] Generating "apiserver" certificate and key\n.* IPs \[10\.96\.0\.1 10\.0\.0\.11 10\.0\.0\.10]\n$/,
    );
    expect(onMaster("kubeadm init phase certs all").screen).toMatch(/^(?:\[certs] Using existing .*\n){7}$/);
  });

  it("starts an API server with --tls-sni-cert-key", () => {
    const pair = "--tls-sni-cert-key=/etc/kubernetes/pki/apiserver.crt,/etc/kubernetes/pki/apiserver.key";
    onMaster(
      `sed -i 's|^    - kube-apiserver|&\\n    - ${pair}|' /etc/kubernetes/manifests/kube-apiserver.yaml`,
    );
    operator.type("sleep 60");
    expect(onMaster("ps aux").screen).toContain(pair);
  });

  it("installs no package if one requested version does not exist", () => {
    const wrong = "1.36.999999999999";
    expect(onMaster(`apt-get install -y kubeadm=${NEXT.slice(1)}-1.1 kubelet=${wrong}`)).toMatchObject({
      code: 100,
      screen: expect.stringMatching(`\nE: Version '${wrong}' for 'kubelet' was not found\n$`),
    });
    expect(onMaster("kubeadm version -o short").screen).toBe(`${KUBERNETES_VERSION}\n`);
    const [first] = onMaster("apt-cache madison kubelet").screen.split("\n");
    expect(first).toContain(` ${NEXT.slice(1)}-1.1 `);
  });

  it("upgrades a master and its kubelet by the documented procedure", () => {
    expect(onMaster(`kubeadm upgrade apply -y ${NEXT}`).screen).toContain(
      "is higher than the kubeadm version",
    );
    onMaster("apt-mark unhold kubeadm && apt-get update");
    expect(onMaster("apt-cache madison kubeadm").screen).toContain(` ${NEXT.slice(1)}-1.1 `);
    onMaster(`apt-get install -y kubeadm='${NEXT.slice(1)}-*'`);
    expect(onMaster("kubeadm version -o short").screen).toBe(`${NEXT}\n`);
    const flags = "--etcd-upgrade=false --certificate-renewal=false --ignore-preflight-errors=all";
    expect(onMaster(`kubeadm upgrade apply ${NEXT} --dry-run ${flags}`).screen).toContain(
      `[dryrun] Would upgrade kube-apiserver: ${KUBERNETES_VERSION} to ${NEXT}\n`,
    );
    // A node upgrades to the cluster's version, which has not changed yet. It only drops the flag added above.
    expect(onMaster(`kubeadm upgrade node --dry-run ${flags}`)).toMatchObject({
      code: 0,
      screen: `[dryrun] Would upgrade kube-apiserver: ${KUBERNETES_VERSION} to ${KUBERNETES_VERSION}\n`,
    });
    expect(onMaster("kubeadm upgrade plan").screen).toMatch(
      new RegExp(`\nkube-apiserver +master-1 +${KUBERNETES_VERSION} +${NEXT}\n`),
    );
    expect(onMaster(`kubeadm upgrade apply -y ${NEXT} ${flags}`).screen).toContain(
      `was upgraded to "${NEXT}"`,
    );
    expect(operator.type("kubectl version").screen).toContain(`Server Version: ${NEXT}`);
    operator.until("kubectl get ds -n kube-system -o wide", `kube-proxy:${NEXT}`);
    onMaster(`sed -i s/:${NEXT}/:${KUBERNETES_VERSION}/ /etc/kubernetes/manifests/kube-scheduler.yaml`);
    expect(onMaster("kubeadm upgrade node").screen).toContain(
      `Upgrading kube-scheduler: ${KUBERNETES_VERSION} to ${NEXT}\n`,
    );
    onMaster(`apt-get install -y kubelet=${NEXT.slice(1)}-1.1 kubectl=${NEXT.slice(1)}-1.1`);
    onMaster("systemctl daemon-reload; systemctl restart kubelet");
    operator.until("kubectl get node master-1", NEXT);
  });

  it("stores the cluster's configuration in ConfigMaps", () => {
    const network = defaultClusterNetwork(1);
    const read = (name: string, key: string, namespace = "kube-system"): unknown => {
      const { body } = world.get(`/api/v1/namespaces/${namespace}/configmaps/${name}`);
      return parse((body as ConfigMap).data?.[key] ?? "");
    };
    expect(read("kubeadm-config", "ClusterConfiguration")).toMatchObject({
      kind: "ClusterConfiguration",
      // The upgrade test above changed the version.
      kubernetesVersion: NEXT,
      networking: { podSubnet: network.pods, serviceSubnet: network.services },
    });
    expect(read("kubelet-config", "kubelet")).toEqual(
      parse(onMaster("cat /var/lib/kubelet/config.yaml").screen),
    );
    expect(read("kube-proxy", "config.conf")).toMatchObject({ clusterCIDR: network.pods, mode: "" });
    const [, server] = /server: (\S+)/.exec(onMaster("cat /etc/kubernetes/admin.conf").screen) ?? [];
    expect(read("kube-proxy", "kubeconfig.conf")).toMatchObject({ clusters: [{ cluster: { server } }] });
    expect(read("cluster-info", "kubeconfig", "kube-public")).toMatchObject({
      clusters: [{ cluster: { server } }],
    });
    const path = `${server}/api/v1/namespaces/kube-public/configmaps/cluster-info`;
    expect(operator.type(`curl -sk ${path}`).screen).toContain('"name": "cluster-info"');
  });

  it("fails init on a machine that is already in a cluster", () => {
    expect(onMaster("kubeadm init").screen).toMatch(/\[ERROR Port-6443\]: Port 6443 is in use\n/);
    expect(operator.type("kubeadm init").code).toBe(127);
  });
});
