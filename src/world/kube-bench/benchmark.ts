/**
 * The CIS Kubernetes Benchmark 1.12, as run by kube-bench. Each line has a check's number (`m` for manual) and its
 * condition, from which the title and remediation are derived.
 *
 *     --flag=V      equals V; `?V`: or is unset; `!V`: is set, without V; `+V`: includes V
 *     --a --b       all are set
 *     !--flag       is not set
 *     600 PATH      has at most these permissions
 *     root PATH     is owned by root
 *
 * A kubelet flag is followed by its configuration field. Text after `|` names the subject in the title, or is the
 * whole title if there is no condition.
 */
const MASTER = `
1 Control Plane Security Configuration
1.1 Control Plane Node Configuration Files
1.1.1 600 /etc/kubernetes/manifests/kube-apiserver.yaml | API server pod specification file
1.1.2 root /etc/kubernetes/manifests/kube-apiserver.yaml | API server pod specification file
1.1.3 600 /etc/kubernetes/manifests/kube-controller-manager.yaml | controller manager pod specification file
1.1.4 root /etc/kubernetes/manifests/kube-controller-manager.yaml | controller manager pod specification file
1.1.5 600 /etc/kubernetes/manifests/kube-scheduler.yaml | scheduler pod specification file
1.1.6 root /etc/kubernetes/manifests/kube-scheduler.yaml | scheduler pod specification file
1.1.7 600 /etc/kubernetes/manifests/etcd.yaml | etcd pod specification file
1.1.8 root /etc/kubernetes/manifests/etcd.yaml | etcd pod specification file
1.1.9m 600 /etc/cni/net.d | Container Network Interface file
1.1.10m root /etc/cni/net.d | Container Network Interface file
1.1.11 700 /var/lib/etcd | etcd data directory
1.1.12 etcd /var/lib/etcd | etcd data directory
1.1.13 600 /etc/kubernetes/admin.conf | default administrative credential file
1.1.14 root /etc/kubernetes/admin.conf | default administrative credential file
1.1.15 600 /etc/kubernetes/scheduler.conf | scheduler.conf file
1.1.16 root /etc/kubernetes/scheduler.conf | scheduler.conf file
1.1.17 600 /etc/kubernetes/controller-manager.conf | controller-manager.conf file
1.1.18 root /etc/kubernetes/controller-manager.conf | controller-manager.conf file
1.1.19 root /etc/kubernetes/pki | Kubernetes PKI directory and file
1.1.20m 644 /etc/kubernetes/pki/apiserver.crt | Kubernetes PKI certificate file
1.1.21m 600 /etc/kubernetes/pki/apiserver.key | Kubernetes PKI key file
1.2 API Server
1.2.1m --anonymous-auth=false
1.2.2 !--token-auth-file
1.2.3m --enable-admission-plugins+DenyServiceExternalIPs
1.2.4 --kubelet-client-certificate --kubelet-client-key
1.2.5 --kubelet-certificate-authority
1.2.6 --authorization-mode!AlwaysAllow
1.2.7 --authorization-mode+Node
1.2.8 --authorization-mode+RBAC
1.2.9m --enable-admission-plugins+EventRateLimit
1.2.10 --enable-admission-plugins!AlwaysAdmit
1.2.11m --enable-admission-plugins+AlwaysPullImages
1.2.12 --disable-admission-plugins!ServiceAccount
1.2.13 --disable-admission-plugins!NamespaceLifecycle
1.2.14 --enable-admission-plugins+NodeRestriction
1.2.15 --profiling=false
1.2.16 --audit-log-path
1.2.17 --audit-log-maxage>30
1.2.18 --audit-log-maxbackup>10
1.2.19 --audit-log-maxsize>100
1.2.20m --request-timeout
1.2.21 --service-account-lookup?true
1.2.22 --service-account-key-file
1.2.23 --etcd-certfile --etcd-keyfile
1.2.24 --tls-cert-file --tls-private-key-file
1.2.25 --client-ca-file
1.2.26 --etcd-cafile
1.2.27m --encryption-provider-config
1.2.28m | Ensure that encryption providers are appropriately configured
1.2.29m --tls-cipher-suites | Ensure that the API Server only makes use of Strong Cryptographic Ciphers
1.2.30 --service-account-extend-token-expiration=false
1.3 Controller Manager
1.3.1m --terminated-pod-gc-threshold
1.3.2 --profiling=false
1.3.3 --use-service-account-credentials=true
1.3.4 --service-account-private-key-file
1.3.5 --root-ca-file
1.3.6 --feature-gates!RotateKubeletServerCertificate=false | Ensure that the RotateKubeletServerCertificate
  argument is set to true
1.3.7 --bind-address?127.0.0.1
1.4 Scheduler
1.4.1 --profiling=false
1.4.2 --bind-address?127.0.0.1`;

const ETCD = `
2 Etcd Node Configuration
2.1 --cert-file --key-file
2.2 --client-cert-auth=true
2.3 --auto-tls?false
2.4 --peer-cert-file --peer-key-file
2.5 --peer-client-cert-auth=true
2.6 --peer-auto-tls?false
2.7m --trusted-ca-file | Ensure that a unique Certificate Authority is used for etcd`;

const CONTROLPLANE = `
3 Control Plane Configuration
3.1 Authentication and Authorization
3.1.1m | Client certificate authentication should not be used for users
3.1.2m | Service account token authentication should not be used for users
3.1.3m | Bootstrap token authentication should not be used for users
3.2 Logging
3.2.1m --audit-policy-file | Ensure that a minimal audit policy is created
3.2.2m | Ensure that the audit policy covers key security concerns`;

const NODE = `
4 Worker Node Security Configuration
4.1 Worker Node Configuration Files
4.1.1 600 /usr/lib/systemd/system/kubelet.service | kubelet service file
4.1.2 root /usr/lib/systemd/system/kubelet.service | kubelet service file
4.1.5 600 /etc/kubernetes/kubelet.conf | --kubeconfig kubelet.conf file
4.1.6 root /etc/kubernetes/kubelet.conf | --kubeconfig kubelet.conf file
4.1.7m 644 /etc/kubernetes/pki/ca.crt | certificate authorities file
4.1.8m root /etc/kubernetes/pki/ca.crt | client certificate authorities file
4.1.9 600 /var/lib/kubelet/config.yaml | kubelet config.yaml configuration file
4.1.10 root /var/lib/kubelet/config.yaml | kubelet config.yaml configuration file
4.2 Kubelet
4.2.1 --anonymous-auth:authentication.anonymous.enabled=false
4.2.2 --authorization-mode:authorization.mode!AlwaysAllow
4.2.3 --client-ca-file:authentication.x509.clientCAFile
4.2.4m --read-only-port:readOnlyPort?0
4.2.5m --streaming-connection-idle-timeout:streamingConnectionIdleTimeout!0
4.2.6 --make-iptables-util-chains:makeIPTablesUtilChains?true
4.2.7m !--hostname-override
4.2.8m --event-qps:eventRecordQPS!0 | Ensure that the eventRecordQPS argument is set to a level which ensures
  appropriate event capture
4.2.9m --tls-cert-file:tlsCertFile --tls-private-key-file:tlsPrivateKeyFile
4.2.10 --rotate-certificates:rotateCertificates?true
4.2.11m --rotate-server-certificates:serverTLSBootstrap?true | Verify that the RotateKubeletServerCertificate
  argument is set to true
4.2.12m --tls-cipher-suites:tlsCipherSuites | Ensure that the Kubelet only makes use of Strong Cryptographic Ciphers
4.2.13m --pod-max-pids:podPidsLimit | Ensure that a limit is set on pod PIDs
4.2.14m --seccomp-default:seccompDefault=true
4.3 kube-proxy
4.3.1 --metrics-bind-address?127.0.0.1 | Ensure that the kube-proxy metrics service is bound to localhost`;

const POLICIES = `
5 Kubernetes Policies
5.1 RBAC and Service Accounts
5.1.1m | Ensure that the cluster-admin role is only used where required
5.1.2m | Minimize access to secrets
5.1.3m | Minimize wildcard use in Roles and ClusterRoles
5.1.4m | Minimize access to create pods
5.1.5m | Ensure that default service accounts are not actively used
5.1.6m | Ensure that Service Account Tokens are only mounted where necessary
5.1.7m | Avoid use of system:masters group
5.2 Pod Security Standards
5.2.1m | Ensure that the cluster has at least one active policy control mechanism in place
5.2.2m | Minimize the admission of privileged containers
5.2.7m | Minimize the admission of root containers
5.3 Network Policies and CNI
5.3.1m | Ensure that the CNI in use supports NetworkPolicies
5.3.2m | Ensure that all Namespaces have NetworkPolicies defined
5.4 Secrets Management
5.4.1m | Prefer using Secrets as files over Secrets as environment variables
5.6 General Policies
5.6.1m | Create administrative boundaries between resources using namespaces
5.6.4m | The default namespace should not be used`;

/** Valid `--targets` values, in kube-bench's order. */
export const TARGETS: Readonly<Record<string, string>> = {
  master: MASTER,
  etcd: ETCD,
  controlplane: CONTROLPLANE,
  node: NODE,
  policies: POLICIES,
};

/** The component that each group of checks inspects. */
export const PROGRAMS: Readonly<Record<string, string>> = {
  "1.2": "kube-apiserver",
  "1.3": "kube-controller-manager",
  "1.4": "kube-scheduler",
  "2": "etcd",
  "3.2": "kube-apiserver",
  "4.2": "kubelet",
  "4.3": "kube-proxy",
};

/** Lookups on the machine: flags or their configuration fields, and file permissions and ownership. */
export interface Facts {
  readonly flag: (program: string, name: string, field: string | undefined) => string | undefined;
  readonly file: (path: string) => { readonly mode: number; readonly owner: string } | undefined;
}

export interface Check {
  readonly id: string;
  /** A heading has no state of its own. */
  readonly state: "INFO" | "PASS" | "FAIL" | "WARN";
  readonly title: string;
  readonly remedy: string;
}

const LINE = /^(?<id>[\d.]+)(?<manual>m?) (?<asked>[^|]*?) ?(?:\| (?<called>.+))?$/;
const FLAG = /^--(?<name>[\w-]+)(?::(?<field>[\w.]+))?(?:(?<how>[=?!+>])(?<value>.+))?$/;

/** Runs a target's checks. */
export function check(target: string, facts: Facts): readonly Check[] {
  return (TARGETS[target] ?? "")
    .trim()
    .split(/\n(?! )/)
    .map((line) => checked(line, facts));
}

function checked(line: string, facts: Facts): Check {
  const { id = "", manual, asked = "", called } = LINE.exec(line.replaceAll(/\s+/g, " "))?.groups ?? {};
  const isHeading = manual === "" && /^[A-Zk]/.test(asked);
  if (isHeading) return { id, state: "INFO", title: asked, remedy: "" };
  const { holds, title, remedy } = judged(id, asked, called, facts);
  const state = holds ? "PASS" : manual === "" ? "FAIL" : "WARN";
  return { id, state, title: `${title} (${manual === "" ? "Automated" : "Manual"})`, remedy };
}

interface Judgement {
  readonly holds: boolean;
  readonly title: string;
  readonly remedy: string;
}

function judged(id: string, asked: string, called: string | undefined, facts: Facts): Judgement {
  const [first = "", path = ""] = asked.split(" ");
  if (path.startsWith("/")) return judgedFile(first, path, called ?? path, facts);
  if (asked === "") return { holds: false, title: called ?? "", remedy: "This is for a person to look at." };
  const program = PROGRAMS[id.replace(/\.\d+$/, "")] ?? "";
  const flags = asked.split(" ").map((text) => judgedFlag(program, text, facts));
  const names = flags.map(({ name }) => name).join(" and ");
  const title =
    flags.length === 1
      ? (flags[0]?.title ?? "")
      : `Ensure that the ${names} arguments are set as appropriate`;
  const where =
    program === "kubelet"
      ? "Edit /var/lib/kubelet/config.yaml on this node and set the field below, or the kubelet's parameter,\n" +
        "then restart the kubelet service: systemctl restart kubelet"
      : `Edit the pod specification file /etc/kubernetes/manifests/${program}.yaml\n` +
        "on the control plane node and set the below parameter.";
  const remedy = [where, ...flags.map((flag) => flag.remedy)].join("\n");
  return { holds: flags.every(({ holds }) => holds), title: called ?? title, remedy };
}

function judgedFile(wish: string, path: string, called: string, facts: Facts): Judgement {
  const found = facts.file(path);
  if (/^\d/.test(wish)) {
    const holds = found !== undefined && (found.mode & ~Number.parseInt(wish, 8)) === 0;
    const title = `Ensure that the ${called} permissions are set to ${wish} or more restrictive`;
    return { holds, title, remedy: `Run the below command on this node.\nchmod ${wish} ${path}` };
  }
  const owner = `${wish}:${wish}`;
  const title = `Ensure that the ${called} ownership is set to ${owner}`;
  return {
    holds: found?.owner === owner,
    title,
    remedy: `Run the below command on this node.\nchown ${owner} ${path}`,
  };
}

function judgedFlag(program: string, text: string, facts: Facts): Judgement & { readonly name: string } {
  const isUnwanted = text.startsWith("!");
  const { name = "", field, how = "", value = "" } = FLAG.exec(text.replace("!--", "--"))?.groups ?? {};
  const is = facts.flag(program, name, field);
  const among = is?.split(",").includes(value) === true;
  const plugins = name.endsWith("-admission-plugins");
  const set = field === undefined ? `--${name}=` : `${field}: `;
  const all: Readonly<Record<string, readonly [boolean, string, string]>> = {
    "": [is !== undefined, "argument is set as appropriate", `${set}<...>`],
    "=": [is === value, `argument is set to ${value}`, set + value],
    "?": [is === undefined || is === value, `argument is set to ${value}`, set + value],
    ">": [Number(is) >= Number(value), `argument is set to ${value} or as appropriate`, set + value],
    "+": [among, `argument includes ${value}`, `--${name}=...,${value},...`],
    "!": [!among, `argument is not set to ${value}`, `${set}<anything but ${value}>`],
  };
  const [holds, words, remedy] = isUnwanted
    ? [is === undefined, "parameter is not set", `Remove --${name}`]
    : (all[how] ?? [false, "", ""]);
  const isThere = name.startsWith("enable") === (how === "+") ? "is set" : "is not set";
  const title = plugins
    ? `Ensure that the admission control plugin ${value} ${name.startsWith("disable") ? "is set" : isThere}`
    : `Ensure that the --${name} ${words}`;
  return { name: `--${name}`, holds, title, remedy };
}
