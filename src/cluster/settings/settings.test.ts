import { describe, expect, it } from "vitest";
import { simulatedFlags, simulatedKubeletFields } from "../../shared/simulated-settings";
import { SETTINGS } from "../../kubernetes/node/kubelet/server/settings";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { isFlag } from "./tables";

const API = "kube-apiserver";
const MANAGER = "kube-controller-manager";
const SCHEDULER = "kube-scheduler";
const CLOUD = "cloud-controller-manager";
const PKI = "/etc/kubernetes/pki";
const CONFIG = "/var/lib/kubelet/config.yaml";

class Lab {
  readonly world = new ClusterHarness({ masters: 1, workers: 1, cloud: true, workload: "none" });
  readonly #operator = new Operator(this.world);

  sh(line: string): string {
    return this.#operator.type(line, 1000).screen.trim();
  }

  /** Replaces flags of the same name; `!name` only removes one. Returns the component's log. */
  setFlags(component: string, flags: string): string {
    const words = flags.split(" ");
    const removed = words.flatMap((word) => /^(?:--|!)([\w-]+)/.exec(word)?.[1] ?? []);
    const added = words.filter((word) => !word.startsWith("!")).map((word) => `\\n    - ${word}`);
    const script = `${removed.map((name) => `/--${name}=/d;`).join("")} s#^    - ${component}\\$#&${added.join("")}#`;
    this.sh(`ssh master-1 'sed -i "${script}" /etc/kubernetes/manifests/${component}.yaml; sleep 60'`);
    return this.sh(`ssh master-1 'crictl logs $(crictl ps -a --name ${component} -q | head -1)'`);
  }

  /** Applies kubelet flags, or YAML lines that replace single-line fields. Returns the kubelet's log. */
  setKubelet(settings: string): string {
    const removed = (settings.match(/^\w+:/gm) ?? []).map((field) => `/^${field}/d`).join(";");
    const edit = settings.startsWith("-")
      ? `echo "KUBELET_EXTRA_ARGS=${settings}" > /etc/default/kubelet`
      : `sed -i "${removed}" ${CONFIG}; echo "${settings}" >> ${CONFIG}`;
    return this.sh(`ssh worker-1 '${edit}; systemctl restart kubelet; sleep 15; journalctl -u kubelet'`);
  }

  set(component: string, settings: string): string {
    return component === "kubelet" ? this.setKubelet(settings) : this.setFlags(component, settings);
  }

  narrated(): readonly string[] {
    return [...this.world.cluster.kernel.trace.factsAfter(0)].flatMap((fact) =>
      fact.kind === "settings-unsimulated" ? fact.data.settings : [],
    );
  }
}

it("lists only known settings as simulated", () => {
  for (const component of [API, MANAGER, SCHEDULER, CLOUD, "etcd", "kubelet"] as const)
    expect([...simulatedFlags(component).keys()].filter((name) => !isFlag(component, name))).toEqual([]);
  expect([...simulatedKubeletFields().keys()].filter((name) => !SETTINGS.has(name))).toEqual([]);
});

it.each([
  [MANAGER, "--pod-eviction-timeout=30s", "unknown flag: --pod-eviction-timeout"],
  [SCHEDULER, "--cluster-name=kubernetes", "unknown flag: --cluster-name"],
  [SCHEDULER, "-x", "unknown shorthand flag: 'x' in -x"],
  [SCHEDULER, "profiling=false", "does not take any arguments"],
  [API, "--leader-elect=true", "unknown flag: --leader-elect"],
  [CLOUD, "--node-monitor-grace-period=1s", "unknown flag: --node-monitor-grace-period"],
  ["etcd", "--enable-v2", "flag provided but not defined: -enable-v2"],
  ["kubelet", "--etcd-servers=x", "unknown flag: --etcd-servers"],
])("%s rejects %s", (component, flags, error) => expect(new Lab().set(component, flags)).toContain(error));

describe("settings that are not simulated", () => {
  it.each([
    [API, "--secure-port=7443 !allow-privileged", "--secure-port --allow-privileged"],
    [API, "--authorization-mode=Node", "--authorization-mode"],
    [
      API,
      "--enable-admission-plugins=NodeRestriction,Priority,EventRateLimit",
      "--enable-admission-plugins=EventRateLimit",
    ],
    [API, "--disable-admission-plugins=ResourceQuota", "--disable-admission-plugins=ResourceQuota"],
    [MANAGER, "--node_eviction_rate=1 -v=4", "--node-eviction-rate --v"],
    [SCHEDULER, "--config /etc/kubernetes/scheduler.conf", "--config"],
    [CLOUD, "--controllers=route", "--controllers"],
    ["etcd", "--heartbeat-interval=50 --snapshot-count=10000", "--heartbeat-interval"],
    [
      "kubelet",
      "--node-labels a=b --feature-gates=EventedPLEG=true,MemoryQoS=true",
      "--node-labels featureGates.MemoryQoS",
    ],
    [
      "kubelet",
      "maxPod: 3\ncgroupDriver: systemd\nevictionSoft: {memory.available: 1Gi}",
      "evictionSoft.memory.available",
    ],
  ])("%s logs one warning for %j", (component, settings, expected) => {
    const lab = new Lab();
    expect(lab.set(component, settings).match(/not simulated.*/g)).toEqual([
      expect.stringContaining(JSON.stringify(expected.split(" "))),
    ]);
    expect(lab.narrated().join(" ")).toBe(expected);
    expect(lab.sh("kubectl get pods,nodes -A")).not.toMatch(/0\/1|NotReady|refused/);
  });

  it("logs at each start, but narrates each setting once", () => {
    const lab = new Lab();
    lab.setKubelet("podPidsLimit: 9");
    expect(lab.setKubelet("podsPerCore: 9").match(/not simulated/g)).toHaveLength(2);
    expect(lab.narrated()).toEqual(["podPidsLimit", "podsPerCore"]);
  });

  it("does not warn after kubeadm init with custom subnets", () => {
    const lab = new Lab();
    lab.sh(
      "ssh master-1 'echo >> /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; kubeadm reset -f'",
    );
    expect(
      lab.sh("ssh master-1 kubeadm init --service-cidr=10.96.0.0/16 --pod-network-cidr=10.9.0.0/16"),
    ).toContain("successfully");
    const get =
      "sleep 40; ssh master-1 kubectl --kubeconfig /etc/kubernetes/admin.conf get servicecidrs,nodes -o yaml";
    expect(lab.sh(get)).toMatch(/10\.96\.0\.0\/16[^]*podCIDR: 10\.9\./);
    expect(lab.narrated()).toEqual([]);
  });
});

const DRY_RUN = "kubectl run p --image=nginx:1.28 --dry-run=server -o yaml";
const RESOLVER = "kubectl run p --image=nginx; sleep 20; kubectl exec p -- cat /etc/resolv.conf";
const NODE = "kubectl get node worker-1 -o yaml";
const STATIC_POD = `kubectl run s --image=nginx --dry-run=client -o yaml |
  ssh worker-1 'mkdir /opt/m; cat > /opt/m/s.yaml'
  sleep 40; kubectl get pods`;
const PRESSURE = "kubectl describe node worker-1 | grep '^ *DiskPressure'";
const fill = (size: string, seconds: number): string =>
  `ssh worker-1 'rm -f /f; fallocate -l ${size} /f'; sleep ${seconds};`;
const SHORT_PRESSURE = "evictionPressureTransitionPeriod: 10s";
const EAGER_GC = "imageGCHighThresholdPercent: 20\nimageGCLowThresholdPercent: 10";
const SLOW_POD = "kubectl run p --image=busybox -- sleep 9999; sleep 20;";

// The exercises and the tests of each component cover the other simulated settings.
describe("simulated settings", () => {
  it.each([
    [API, "--anonymous_auth=false", "curl -sk https://10.0.0.11:6443/version", /Unauthorized/],
    [API, "--authorization-mode AlwaysAllow", "kubectl get ns --as nobody", /kube-system/],
    [
      API,
      "--enable-admission-plugins=AlwaysPullImages --enable-admission-plugins=NodeRestriction,NamespaceAutoProvision",
      `kubectl create cm a -n new; ${DRY_RUN}`,
      /created[^]*imagePullPolicy: Always/,
    ],
    [API, "--enable-admission-plugins=NodeRestriction,AlwaysDeny", DRY_RUN, /denying all/],
    [
      API,
      "--enable-admission-plugins=NodeRestriction,PodNodeSelector",
      `kubectl annotate ns default scheduler.alpha.kubernetes.io/node-selector=a=b; ${DRY_RUN}`,
      /nodeSelector:\s+a: b/,
    ],
    [
      API,
      "--disable-admission-plugins=DefaultTolerationSeconds",
      DRY_RUN,
      /^apiVersion(?![^]*tolerationSeconds)/,
    ],
    [API, `--etcd-cafile=${PKI}/ca.crt`, "", /unknown authority/],
    [API, "--etcd-servers=https://127.0.0.1:2399", "", /2399: connect: connection refused/],
    [
      API,
      `--tls-cert-file=${PKI}/etcd/server.crt`,
      "openssl s_client -connect 10.0.0.11:6443 < /dev/null",
      /etcd-ca/,
    ],
    [MANAGER, "--bind-address=0.0.0.0", "curl -sk https://10.0.0.11:10257/healthz", /^ok/],
    ["etcd", "--name=other", "", /couldn't find local name/],
    [
      "etcd",
      "--client-cert-auth=false",
      `ssh master-1 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=${PKI}/etcd/ca.crt member list`,
      /started/,
    ],
    [
      "kubelet",
      "--cluster-dns 10.96.0.53 --cluster_domain=lab.test",
      RESOLVER,
      /^(?=[^]*svc\.lab\.test)[^]*10\.96\.0\.53/,
    ],
    ["kubelet", "--pod-manifest-path=/opt/m", STATIC_POD, /s-worker-1/],
    ["kubelet", "--config /opt/none.yaml", "", /open \/opt\/none.yaml/],
    ["kubelet", "--kubeconfig /opt/none", "", /unable to load bootstrap kubeconfig/],
    ["kubelet", "--port=10260\n# --port=10270", NODE, /Port: 10260/],
    ["kubelet", "--system-reserved=cpu=123m", NODE, /cpu: \d*877m/],
    ["kubelet", "--cpu-manager-policy=static", "", /static/],
    ["kubelet", "--memory-manager-policy=Static", "", /total amount .* is not equal/],
    [
      "kubelet",
      "--rotate-certificates=false",
      "kubectl get --raw /api/v1/nodes/worker-1/proxy/configz",
      /"rotateCertificates":false/,
    ],
    ["kubelet", "--eviction-hard=nodefs.available<60Gi", fill("50G", 30) + PRESSURE, /True/],
    [
      "kubelet",
      "evictionHard: {memory.available: 1Mi}\nmergeDefaultEvictionSettings: true",
      fill("92G", 30) + PRESSURE,
      /True/,
    ],
    [
      "kubelet",
      SHORT_PRESSURE,
      `${fill("92G", 30)}${PRESSURE};${fill("70G", 50)}${PRESSURE}`,
      /True[^]*False/,
    ],
    [
      "kubelet",
      `${SHORT_PRESSURE}\nevictionMinimumReclaim: {nodefs.available: 40Gi}`,
      fill("92G", 30) + fill("70G", 50) + PRESSURE,
      /True/,
    ],
    [
      "kubelet",
      "evictionSoft: {nodefs.available: 60Gi}\nevictionSoftGracePeriod: {nodefs.available: 1s}\n" +
        "evictionMaxPodGracePeriod: 30",
      `${SLOW_POD}${fill("50G", 32)} ssh worker-1 crictl ps | grep -cw p; sleep 40; kubectl describe pod p`,
      /^1$[^]*Evicted/m,
    ],
    ["kubelet", EAGER_GC, `${fill("50G", 320)} kubectl get events`, /FreeDiskSpaceFailed/],
    [
      "kubelet",
      `${EAGER_GC}\nimageMinimumGCAge: 1h`,
      `${fill("50G", 320)} ssh worker-1 'crictl pull nginx > /dev/null; sleep 620; crictl images'`,
      /nginx/,
    ],
    [
      "kubelet",
      "shutdownGracePeriodByPodPriority: [{priority: 0, shutdownGracePeriodSeconds: 20}]",
      `${SLOW_POD} ssh worker-1 poweroff; sleep 10; ${NODE}`,
      /node is shutting down/,
    ],
    [
      "kubelet",
      "shutdownGracePeriod: 20s\nfeatureGates: {GracefulNodeShutdown: false}",
      `${SLOW_POD} ssh worker-1 poweroff; sleep 10; ${NODE}`,
      /posting ready status/,
    ],
  ])("%s applies %j without a warning", (component, settings, command, expected) => {
    const lab = new Lab();
    const log = lab.set(component, settings);
    expect(log).not.toContain("not simulated");
    expect(command === "" ? log : lab.sh(command)).toMatch(expected);
  });
});
