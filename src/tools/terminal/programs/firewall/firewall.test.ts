import { describe, expect, it } from "vitest";
import { Cluster } from "../../../../cluster/cluster";
import { SECOND } from "../../../../machine/kernel/time";
import { PageTerminal } from "../../../../testing/harness/page-terminal";
import { readRule } from "./rule";
import { readUfwRule } from "./ufw-rules";

it.each([
  ["--dport 80 -j DROP", 'unknown option "--dport"'],
  ["-p tcp --dport 70000 -j DROP", "invalid port/service `70000' specified"],
  ["-s 10.0.0.300 -j DROP", "host/network `10.0.0.300' not found"],
  ["-p gre -j DROP", 'unknown protocol "gre" specified'],
  ["-m state --state OLD -j DROP", 'Bad ctstate "OLD"'],
  ["-m owner --uid-owner 0 -j DROP", "Kubarium's rules match only addresses, ports and states: no -m owner"],
  ["-j", 'option "-j" requires an argument'],
  ["DROP", "Bad argument `DROP'"],
])("iptables rejects %s", (text, error) => {
  expect(readRule(text.split(" "))).toEqual({ ok: false, error });
});

it.each([
  ["allow", "Wrong number of arguments"],
  ["allow 1000:2000", "Must specify 'tcp' or 'udp' with multiple ports"],
  ["allow 22/sctp", "Unsupported protocol"],
  ["deny from nowhere", "Bad source address"],
  ["allow 0", "Bad port"],
  ["allow 90:80/tcp", "Bad port"],
  ["deny port 22", "Invalid token 'port'"],
])("ufw rejects %s", (text, error) => {
  expect(readUfwRule(text.split(" "))).toEqual({ ok: false, error });
});

describe("firewalls on cluster nodes", () => {
  const cluster = new Cluster({
    seed: 1,
    masters: 3,
    workers: 1,
    cloud: false,
    workload: "none",
    traffic: 0,
  });
  cluster.boot();
  const terminal = new PageTerminal(cluster, "firewall");
  const pass = (seconds: number) => cluster.kernel.runUntil(cluster.kernel.now + seconds * SECOND);
  const run = (line: string) => {
    const typed = terminal.type(line);
    typed.finish(60);
    return typed.screen;
  };
  const health = () => run("curl -s -m 2 -o /dev/null worker-1:10256/healthz; echo $?").trim();
  const reboot = () => {
    pass(30);
    for (const type of ["power-off", "power-on"] as const) cluster.apply({ type, host: "worker-1" });
    pass(30);
  };

  it("loses iptables rules on reboot, but restores ufw rules", () => {
    run("ssh worker-1 iptables -A INPUT -p tcp --dport 10256 -j DROP");
    expect(health()).toBe("28");
    reboot();
    expect(health()).toBe("0");
    run("ssh worker-1 'ufw default allow; ufw reject 10256/tcp; ufw --force enable'");
    reboot();
    expect(health()).toBe("7");
    run("ssh worker-1 ufw disable");
    reboot();
    expect(health()).toBe("0");
  });

  it("drops replies under a DROP policy unless established connections are accepted", () => {
    const line = "ssh worker-1 'curl -sk -m 2 -o /dev/null https://10.0.0.11:6443/healthz; echo $?'";
    run("ssh worker-1 'iptables -A INPUT -p tcp --dport ssh -j ACCEPT; iptables -P INPUT DROP'");
    expect(run(line)).toBe("28\n");
    run("ssh worker-1 iptables -I INPUT -m state --state ESTABLISHED,RELATED -j ACCEPT");
    expect(run(line)).toBe("0\n");
    reboot();
  });

  it("lists rules grouped by chain, with matches in kube-proxy's order", () => {
    const saved = run("ssh worker-1 iptables-save -t nat");
    const runs = saved.match(/(?<=^-A )\S+/gm)?.filter((chain, i, all) => chain !== all[i - 1]);
    expect(runs).toEqual(saved.match(/(?<=^:)\S+/gm)?.filter((chain) => saved.includes(`-A ${chain} `)));
    expect(run("ssh worker-1 iptables -nL OUTPUT")).toContain(
      "  ctstate NEW /* kubernetes service portals */",
    );
  });

  it("serves a node port on loopback, and accepts replies in KUBE-FORWARD before appended rules", () => {
    run("kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web --timeout=50s");
    run("kubectl expose pod web --port 80 --type NodePort; sleep 3");
    const port = run("kubectl get service web -o jsonpath={..nodePort}").trim();
    const ip = run("kubectl get pod web -o jsonpath={.status.podIP}").trim();
    const curl = (host: string, address: string): string =>
      run(`ssh ${host} curl -s -m 2 -o /dev/null ${address}; echo $?`);
    expect(curl("worker-1", `127.0.0.1:${port}`)).toBe("0\n");
    run(`ssh worker-1 iptables -A FORWARD -s ${ip} -j DROP`);
    expect(curl("master-1", ip)).toBe("0\n");
    run(`ssh worker-1 iptables -I FORWARD -s ${ip} -j DROP`);
    expect(curl("master-1", ip)).toBe("28\n");
    run("ssh worker-1 iptables -F FORWARD");
  });

  it("applies ICMP rules to ping", () => {
    const ping = () => run("ssh master-1 ping -c1 worker-1 > /dev/null; echo $?");
    run("ssh worker-1 iptables -w 5 -A INPUT -p icmp --icmp-type echo-request -j REJECT");
    expect(ping()).toBe("1\n");
    run("ssh worker-1 'iptables -F INPUT; iptables -v -A INPUT -p tcp --syn ! --dport 22 -j DROP'");
    expect([ping(), health()]).toEqual(["0\n", "28"]);
    reboot();
  });

  it("normalizes a CIDR to its network address", () => {
    const rule = (letter: string, block: string) => `iptables -${letter} INPUT -s ${block} -j DROP`;
    expect(run(`ssh worker-1 '${rule("A", "1.2.3.4/8")}; ${rule("D", "1.0.0.0/8")}'; echo $?`)).toBe("0\n");
  });

  it("ufw allows pings, preserves other rules, and is disabled when its unit stops", () => {
    run("ssh worker-1 'ufw --force reset; ufw allow 22; ufw --force enable'");
    expect([run("ssh master-1 ping -c1 worker-1 > /dev/null; echo $?"), health()]).toEqual(["0\n", "28"]);
    run("ssh worker-1 systemctl stop ufw");
    expect([run("ssh worker-1 ufw status"), health()]).toEqual(["Status: inactive\n", "0"]);
    run("ssh worker-1 systemctl start ufw");
    expect(health()).toBe("28");
    run("ssh worker-1 iptables -A INPUT -p tcp --dport 10256 -j ACCEPT");
    expect(health()).toBe("0");
    run("ssh worker-1 'ufw default deny outgoing; ufw allow out domain'");
    expect(run("ssh worker-1 nslookup example.com")).toContain("Name:");
    run("ssh worker-1 ufw --force reset");
  });

  it("terminates on a cycle of chains", () => {
    run(
      "ssh worker-1 'iptables -N A; iptables -N B; iptables -A A -j B; iptables -A B -j A; iptables -A INPUT -j A'",
    );
    expect(health()).toBe("0");
  });

  it("makes an etcd member unhealthy while its peer port is blocked", () => {
    const members = () => run("source etcd.env; etcdctl endpoint health --endpoints 10.0.0.13:2379");
    run("ssh master-3 iptables -I INPUT -p tcp --dport 2380 -j DROP");
    pass(10);
    expect(members()).toContain("is unhealthy");
    run("ssh master-3 iptables -D INPUT 1");
    pass(10);
    expect(members()).toContain("is healthy");
  });
});
