/** The contents of `MACHINE_FILES`, modeled on kubeadm and Debian. */
import { RESOLVER } from "../../../machine/userland/network/resolver";
import { longHash } from "../../../shared/encoding/hash";
import { issue, makeAuthority } from "../../../shared/pki/authorities";
import { NO_NAMES } from "../../../shared/pki/names";
import { KUBERNETES_VERSION } from "../../../shared/kubernetes/version";
import type { Host } from "../../../machine/kernel/host";
import { unixTime } from "../../../machine/userland/text/dates";
import { KERNEL_CONFIG, type MACHINE_FILES } from "../files";
import { lineOf } from "./journalctl";

const KUBELET_UNIT = `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;

const KUBECONFIGS =
  "--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf";

const DROP_IN = `# Note: This dropin only works with kubeadm and kubelet v1.11+
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=${KUBECONFIGS}"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

const kubeletConfig = (name: string, api: string): string => `apiVersion: v1
clusters:
- cluster:
    certificate-authority: /etc/kubernetes/pki/ca.crt
    server: https://${api}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: system:node:${name}
  name: system:node:${name}@kubernetes
current-context: system:node:${name}@kubernetes
kind: Config
users:
- name: system:node:${name}
  user:
    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem
    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem
`;

/** Encodes a 32-bit integer for a `tzfile` without transitions. */
const number = (value: number): string => `\0\0\0${String.fromCharCode(value)}`;
const ZONE = `TZif2${"\0".repeat(15)}${[0, 0, 0, 0, 1, 4, 0].map(number).join("")}\0\0UTC\0`;

const RUNTIME = "unix:///run/containerd/containerd.sock";

const NETWORK = {
  cniVersion: "1.0.0",
  name: "bridge",
  plugins: [
    { type: "bridge", bridge: "cni0", isGateway: true, ipMasq: true, ipam: { type: "host-local" } },
    { type: "portmap" },
  ],
};

/** The self-signed serving certificate that the kubelet generates on first start. */
const servingPair = (name: string): { certificate: string; key: string } =>
  issue(makeAuthority(`${name}-ca@${unixTime(0)}`), [["CN", `${name}@${unixTime(0)}`]], ["server auth"], {
    ...NO_NAMES,
    dns: [name],
  });

/** Debian's system accounts: name, UID, GID, home directory and optional shell. */
const USERS = (
  "root:0:0:/root:/bin/bash daemon:1:1:/usr/sbin bin:2:2:/bin sys:3:3:/dev sync:4:65534:/bin:/bin/sync " +
  "games:5:60:/usr/games man:6:12:/var/cache/man lp:7:7:/var/spool/lpd mail:8:8:/var/mail " +
  "news:9:9:/var/spool/news uucp:10:10:/var/spool/uucp proxy:13:13:/bin www-data:33:33:/var/www " +
  "backup:34:34:/var/backups list:38:38:/var/list irc:39:39:/run/ircd _apt:42:65534:/nonexistent " +
  "nobody:65534:65534:/nonexistent"
)
  .split(" ")
  .map((user) => user.split(":"));

const passwdLine = ([name, uid, gid, home, shell = "/usr/sbin/nologin"]: readonly string[]): string =>
  `${name}:x:${uid}:${gid}:${name}:${home}:${shell}\n`;

const GROUPS =
  "root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 news:9 uucp:10 man:12 proxy:13 sudo:27 " +
  "www-data:33 backup:34 list:38 irc:39 shadow:42 staff:50 games:60 users:100 nogroup:65534";

const SUDOERS = `# Change this file with visudo, which checks it.
Defaults\tenv_reset

# WHO WHERE=(AS WHOM) WHAT
root\tALL=(ALL:ALL) ALL
%admin\tALL=(ALL) ALL
%sudo\tALL=(ALL:ALL) ALL

@includedir /etc/sudoers.d
`;

const SSHD_CONFIG = `# The first value of a keyword counts. Those behind a # are the defaults.
# A change counts after: systemctl restart ssh
Include /etc/ssh/sshd_config.d/*.conf

PermitRootLogin yes
#PubkeyAuthentication yes
#PasswordAuthentication yes
KbdInteractiveAuthentication no
UsePAM yes
Subsystem\tsftp\t/usr/lib/openssh/sftp-server
`;

type Text = (name: string, api: string, host: Host) => string;

const TEXTS: Readonly<Record<(typeof MACHINE_FILES)[number], Text>> = {
  "/etc/apt/sources.list.d/kubernetes.list": () =>
    "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] " +
    `https://pkgs.k8s.io/core:/stable:/${KUBERNETES_VERSION.replace(/\.\d+$/, "")}/deb/ /\n`,
  "/etc/modules-load.d/README": () => "The .conf files in this directory list kernel modules.\n",
  "/etc/sysctl.d/README": () => "sysctl --system reads the files here that end with .conf.\n",
  [KERNEL_CONFIG]: () =>
    ["HAVE_ARCH_SECCOMP_FILTER", "SECCOMP", "SECCOMP_FILTER", "SECURITY_APPARMOR"]
      .map((name) => `CONFIG_${name}=y\n`)
      .join(""),
  "/etc/default/kubelet": () => "KUBELET_EXTRA_ARGS=\n",
  "/etc/fstab": () => "/dev/vda1 / ext4 defaults 0 1\n",
  "/etc/hostname": (name) => `${name}\n`,
  "/etc/hosts": (name) =>
    `127.0.0.1 localhost\n127.0.1.1 ${name}\n::1 localhost ip6-localhost ip6-loopback\n`,
  "/etc/localtime": () => `${ZONE}${ZONE}\nUTC0\n`,
  "/etc/machine-id": (name) => `${longHash(name, 4)}\n`,
  "/etc/os-release": () =>
    'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\n' +
    'VERSION="13 (trixie)"\nVERSION_CODENAME=trixie\nID=debian\n',
  "/etc/passwd": () => USERS.map(passwdLine).join(""),
  "/etc/group": () =>
    GROUPS.split(" ")
      .map((group) => `${group.replace(":", ":x:")}:\n`)
      .join(""),
  "/etc/resolv.conf": () => `nameserver ${RESOLVER}\n`,
  "/etc/shadow": () => USERS.map(([name]) => `${name}:*:20454:0:99999:7:::\n`).join(""),
  "/etc/ssh/sshd_config": () => SSHD_CONFIG,
  "/etc/sudoers": () => SUDOERS,
  "/etc/sudoers.d/README": () => "# sudo reads the files here that have no dot in their names.\n",
  "/etc/ssl/certs/ca-certificates.crt": () => "",
  "/etc/crictl.yaml": () =>
    `runtime-endpoint: ${RUNTIME}\nimage-endpoint: ${RUNTIME}\ntimeout: 10\ndebug: false\n`,
  "/etc/containerd/config.toml": () =>
    `version = 3\n[plugins."io.containerd.cri.v1.runtime".containerd]\n  default_runtime_name = "runc"\n` +
    `[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]\n  runtime_type = "io.containerd.runc.v2"\n` +
    `[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]\n  SystemdCgroup = true\n` +
    `[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runsc]\n  runtime_type = "io.containerd.runsc.v1"\n`,
  "/etc/cni/net.d/10-bridge.conflist": () => `${JSON.stringify(NETWORK, null, 2)}\n`,
  "/etc/kubernetes/kubelet.conf": kubeletConfig,
  "/var/lib/kubelet/cpu_manager_state": () =>
    '{"policyName":"none","defaultCpuSet":"","checksum":1353318690}',
  "/var/lib/kubelet/memory_manager_state": () =>
    '{"policyName":"None","machineState":{},"checksum":4236770233}',
  "/var/lib/kubelet/kubeadm-flags.env": () =>
    `KUBELET_KUBEADM_ARGS="--container-runtime-endpoint=${RUNTIME}"
`,
  "/var/lib/kubelet/pki/kubelet.crt": (name) => servingPair(name).certificate,
  "/var/lib/kubelet/pki/kubelet.key": (name) => servingPair(name).key,
  "/var/log/syslog": (_name, _api, host) =>
    host.journal
      .entries()
      .map((entry) => lineOf(host, entry, false))
      .join(""),
  "/usr/lib/systemd/system/containerd.service": () =>
    "[Unit]\nDescription=containerd container runtime\n\n[Service]\nExecStart=/usr/bin/containerd\nRestart=always\n",
  "/usr/lib/systemd/system/kubelet.service": () => KUBELET_UNIT,
  "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf": () => DROP_IN,
  "/proc/self/ns/user": () => "user:[4026531837]\n",
  "/proc/self/uid_map": () => "         0          0 4294967295\n",
  "/proc/sys/net/bridge/bridge-nf-call-ip6tables": () => "1\n",
  "/proc/sys/net/bridge/bridge-nf-call-iptables": () => "1\n",
  "/proc/sys/net/ipv4/ip_forward": () => "1\n",
  "/proc/sys/vm/max_map_count": () => "65530\n",
  "/proc/sys/vm/overcommit_memory": () => "1\n",
  "/proc/sys/vm/swappiness": () => "60\n",
  "/sys/class/dmi/id/product_uuid": (name) =>
    `${longHash(`board ${name}`, 4).replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-")}\n`,
  "/sys/kernel/security/apparmor/profiles": () => "cri-containerd.apparmor.d (enforce)\n",
  "/sys/module/apparmor/parameters/enabled": () => "Y\n",
};

const isKnown = (path: string): path is keyof typeof TEXTS => Object.hasOwn(TEXTS, path);

export const textOfMachineFile = (path: string, host: Host, api: string): string =>
  isKnown(path) ? TEXTS[path](host.name, api, host) : "";
