import { expect, it } from "vitest";
import { Cluster } from "../../../cluster/cluster";
import { PageTerminal } from "../../../testing/harness/page-terminal";

const cluster = new Cluster({ seed: 1, masters: 1, workers: 2, cloud: false, workload: "none", traffic: 0 });
cluster.boot();
const terminal = new PageTerminal(cluster, "test");

function run(machine: string, line: string): { code: number | undefined; screen: string } {
  const typed = terminal.type(`ssh ${machine} '${line}'`);
  typed.finish(120);
  return typed;
}

it.each([
  "iptables -t nat -F",
  "iptables --flush KUBE-SERVICES --table nat",
  "iptables -t nat -X",
  "iptables -t nat -D OUTPUT 1",
  "iptables -F KUBE-FORWARD",
  "iptables -D FORWARD 1",
  "swapon /swapfile",
  "echo /swapfile none swap sw 0 0 >> /etc/fstab; swapon -a",
  "mount /dev/vdb /mnt",
  "echo /dev/vdb /mnt ext4 defaults 0 0 >> /etc/fstab; mount -a",
  "modprobe -r br_netfilter",
  "sysctl -w net.bridge.bridge-nf-call-iptables=0",
  "echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables",
  "sysctl -w net.ipv4.ip_forward=0",
  "echo 0 > /proc/sys/net/ipv4/ip_forward",
  "sysctl -w vm.swappiness=1",
  "echo 100 | tee /proc/sys/kernel/pid_max",
  "modprobe sctp",
  "umask 077",
  "ulimit -n 10",
  "echo Port 2222 >> /etc/ssh/sshd_config; systemctl restart ssh",
  'printf "profile p flags=(complain) {\\n}\\n" | apparmor_parser',
  "kubeadm upgrade node --patches /tmp",
  "kubeadm certs renew all --cert-dir=/tmp",
  "hostname other",
  "hostnamectl set-hostname other",
  "hostnamectl set-location attic",
  "ifconfig eth0 down",
  "ip link set eth0 down",
  "ip l s eth0 down",
  "ip r d default",
  "route del default",
  "arp -d 10.0.0.11",
  "dmesg -C",
  "apt-get remove -y containerd",
  "usermod -e 2020-01-01 root",
])("reports that %s is not simulated", (line) => {
  const { code, screen } = run("worker-1", line);
  expect(screen).toContain("is not simulated");
  expect(code).toBeGreaterThan(0);
});

it("leaves a sysctl unchanged after a rejected write", () => {
  const path = "/proc/sys/net/ipv4/ip_forward";
  expect(run("worker-1", `echo 0 > ${path}; echo value=$(cat ${path})`).screen).toContain("value=1\n");
});

it("warns that iptables -F is only partially simulated", () => {
  const { code, screen } = run("worker-1", "iptables -F");
  expect(screen).toContain("is not simulated");
  expect(code).toBe(0);
});

it.each([
  "swapoff -a && swapon --show && swapon -s && swapon -a && mount -a",
  "modprobe overlay && modprobe br_netfilter && modprobe -r sctp",
  "umask 022 && ulimit -c 0 && echo 1 > /proc/sys/net/ipv4/ip_forward && systemctl restart ssh",
  "kubeadm config images pull && crictl images | grep kube-scheduler",
  "sysctl -w net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1 && sysctl --system",
  "hostname worker-2 && hostnamectl set-hostname worker-2 && hostname -I",
  "ifconfig eth0 up && ip link set eth0 up && ip a s eth0 && route -n && arp -n && dmesg -T",
  "iptables -t nat -L && iptables -t nat -Z && iptables -t nat -F INPUT",
  "kubeadm reset -f && iptables -t nat -F && iptables -t nat -X && iptables -t mangle -F && iptables -F",
])("accepts %s", (line) => {
  const { code, screen } = run("worker-2", line);
  expect(screen).not.toContain("is not simulated");
  expect(code, screen).toBe(0);
});
