import { expect, it } from "vitest";
import { ContainerMachine } from "../testing/harness/containers";

const machine = new ContainerMachine();
const MIB = 1024 * 1024;
const limits = { cpuRequest: 0, cpuLimit: 500, memoryRequest: 0, memoryLimit: 100 * MIB };
const variables = (given: Readonly<Record<string, string>>) => ({
  env: Object.entries(given).map(([name, value]) => ({ name, value })),
});

it.each([
  ["httpd:2.4", "/", "200 <html><body><h1>It works!</h1></body></html>\n"],
  [
    "gcr.io/google-samples/kubernetes-bootcamp:v1",
    ":8080/",
    "200 Hello Kubernetes bootcamp! | Running on: POD | v=1\n",
  ],
  ["jocatalin/kubernetes-bootcamp:v2", ":8080/", "200 Hello Kubernetes bootcamp! | Running on: POD | v=2\n"],
  ["gcr.io/google-samples/hello-app:2.0", ":8080/", "200 Hello, world!\nVersion: 2.0.0\nHostname: POD\n"],
  ["gcr.io/google-samples/node-hello:1.0", ":8080/", "200 Hello Kubernetes!"],
  ["registry.k8s.io/hpa-example", "/", "200 OK!"],
  ["kicbase/echo-server:1.0", ":8080/hi", "200 Request served by POD\n\nHTTP/1.1 GET /hi\n\nHost: IP:8080\n"],
  ["pbitty/hello-from", "/", "200 Hello from POD (IP)"],
  ["ghost:5", ":2368/", "200 POD ghost:5\n"],
  ["k8s.gcr.io/serve_hostname", ":9376/", "200 POD"],
])("%s responds on %s", (image, address, answer) => {
  const web = machine.run(image);
  expect(web.get(address)).toBe(answer.replace("POD", web.name).replace("IP", web.ip));
});

it("agnhost runs its subcommands", () => {
  const agnhost = (...args: readonly string[]) =>
    machine.run("registry.k8s.io/e2e-test-images/agnhost:2.53", { args });
  const web = machine.run("registry.k8s.io/e2e-test-images/agnhost:2.53", {
    command: ["/agnhost", "netexec", "--http-port=8080"],
  });
  expect(web.get(":8080/hostname")).toBe(`200 ${web.name}`);
  expect(web.get(":8080/echo?msg=hi%20you")).toBe("200 hi you");
  expect(web.log).toMatch(/ 1 log\.go:195\] Started HTTP server on port 8080\n/);
  expect(agnhost("serve-hostname").get(":9376/")).toMatch(/^200 pod-/);
  expect(agnhost().exitCode).toBeUndefined();
  expect(agnhost("frobnicate").exitCode).toBe(1);
  const live = agnhost("liveness");
  expect(live.get(":8080/healthz")).toMatch(/^200 ok$|^500 error: /);
  machine.wait(10);
  expect(live.get(":8080/healthz")).toMatch(/^500 error: /);
});

it("base images exit immediately without a command", () => {
  for (const image of ["busybox", "alpine:3.20", "debian:12", "ubuntu:24.04", "python:3.12", "bash:5"])
    expect(machine.run(image).exitCode).toBe(0);
  expect(machine.run("registry.k8s.io/pause:3.10").exitCode).toBeUndefined();
});

it("databases require a password to become ready", () => {
  const bare = machine.run("mysql:8.4");
  expect(bare.exitCode).toBe(1);
  expect(bare.log).toContain("Database is uninitialized and password option is not specified\n");
  expect(machine.run("postgres:17").log).toContain("You must specify POSTGRES_PASSWORD");
  const mysql = machine.run("mysql:8.4", variables({ MYSQL_ROOT_PASSWORD: "secret" }));
  expect(mysql.log).toContain("ready for connections");
  expect(mysql.exec("mysqladmin", "ping")).toEqual({ exitCode: 0, output: "mysqld is alive" });
  const postgres = machine.run("postgres:17", variables({ POSTGRES_PASSWORD: "secret" }));
  expect(postgres.exec("pg_isready").output).toBe("/var/run/postgresql:5432 - accepting connections");
  expect(machine.run("mongo:7").exec("mongosh", "--eval", "db.runCommand('ping')").exitCode).toBe(0);
});

it("wordpress connects to its database", () => {
  const mysql = machine.run(
    "mysql:8.0",
    variables({ MYSQL_ROOT_PASSWORD: "secret", MYSQL_DATABASE: "wordpress" }),
  );
  const site = (host: string, password = "secret") => {
    const login = { WORDPRESS_DB_HOST: host, WORDPRESS_DB_USER: "root", WORDPRESS_DB_PASSWORD: password };
    return machine.run("wordpress:6-apache", variables(login), { hosts: [`${mysql.ip}\tdb`] });
  };
  expect(site("db", "wrong").get("/")).toContain("Error establishing");
  expect(site("db").get("/wp-admin/install.php")).toContain("WordPress");
  expect(site("nobody").get("/")).toBe("500 <h1>Error establishing a database connection</h1>\n");
});

it("redis stores values and reads its configuration", () => {
  const redis = machine.run("redis:8", { args: ["--maxmemory", "2mb", "--appendonly", "yes"] });
  expect(redis.log).toContain("Ready to accept connections tcp\n");
  expect(machine.run("redis:6.0.5").log).toContain("Ready to accept connections\n");
  const cli = (...words: readonly string[]) => redis.exec("redis-cli", ...words).output;
  expect(cli("ping")).toBe("PONG");
  expect(cli("set", "a", "1")).toBe("OK");
  expect(cli("incr", "a")).toBe("2");
  expect(cli("config", "get", "maxmemory")).toBe("maxmemory\n2097152");
  expect(cli("keys", "*")).toBe("a");
  expect(cli("frobnicate")).toBe("ERR unknown command 'frobnicate'");
  expect(redis.exec("cat", "/data/appendonlydir/appendonly.aof.1.incr.aof").output).toContain("2");
  const other = machine.run("redis", {}, { hosts: [`${redis.ip}\tcache`] });
  expect(other.exec("redis-cli", "-h", "cache", "get", "a").output).toBe("2");
  expect(other.exec("redis-cli", "-h", "nobody", "ping").exitCode).toBe(1);
});

it("provides Alpine's tools in images with an alpine tag", () => {
  const web = machine.run("nginx:1.28-alpine");
  expect(web.exec("cat", "/etc/os-release").output).toContain("Alpine");
  expect(web.exec("wget", "-qO-", "localhost").output).toContain("Welcome to nginx!");
  expect(() => machine.run("nginx:1.28").exec("wget", "localhost")).toThrow("not found");
});

it("a redis replica keeps its data after the primary stops", () => {
  const leader = machine.run("redis:8");
  const follower = machine.run(
    "redis:8",
    { args: ["--replicaof", "leader", "6379"] },
    { hosts: [`${leader.ip}\tleader`] },
  );
  const cli = (of: typeof leader, line: string) => of.exec("redis-cli", ...line.split(" ")).output;
  cli(leader, "set a 1");
  expect(cli(follower, "get a")).toBe("1");
  expect(cli(follower, "set a 2")).toBe("READONLY You can't write against a read only replica.");
  expect(cli(follower, "role")).toMatch(/^slave\nleader\n6379\nconnected\n\d+$/);
  expect(cli(leader, "role")).toMatch(new RegExp(`^master\n\\d+\n${follower.ip}\n6379\n\\d+$`));
  expect(cli(leader, "info replication")).toContain(
    `connected_slaves:1\r\nslave0:ip=${follower.ip},port=6379`,
  );
  machine.wait(11);
  leader.stop();
  machine.wait(11);
  expect(cli(follower, "info replication")).toContain("master_link_status:down");
  expect(cli(follower, "get a")).toBe("1");
  cli(follower, "replicaof no one");
  expect([cli(follower, "incr a"), cli(follower, "role")]).toEqual(["2", expect.stringMatching(/^master\n/)]);
});

it("redis stays responsive when replicating from itself, in a cycle or from another server type", () => {
  const [one, two] = [machine.run("redis:8"), machine.run("redis:8")];
  const web = machine.run("registry.k8s.io/e2e-test-images/agnhost:2.53", { args: ["serve-hostname"] });
  const cli = (of: typeof one, line: string) => of.exec("redis-cli", ...line.split(" ")).output;
  cli(one, "set x 1");
  for (const [ip, follower] of [
    [one.ip, one],
    [one.ip, two],
    [two.ip, one],
  ] as const) {
    cli(follower, `replicaof ${ip} 6379`);
    machine.wait(11);
    expect([cli(one, "get x"), cli(follower, "get x")]).toEqual(["1", "1"]);
  }
  cli(two, `replicaof ${web.ip} 9376`);
  machine.wait(11);
  expect(cli(two, "info replication")).toContain("master_link_status:down");
  expect([cli(two, "get x"), two.exitCode]).toEqual(["1", undefined]);
  expect(one.exec("redis-cli", "-h", web.ip, "-p", "9376", "ping").exitCode).toBe(1);
});

it("redis requires the configured password", () => {
  const leader = machine.run("redis:8", { args: ["--requirepass", "a"] });
  const args = ["--requirepass", "b", "--masterauth", "a", "--replicaof", leader.ip, "6379"];
  const follower = machine.run("redis:8", { args });
  for (const line of ["get x", "set x 1", "dbsize"])
    expect(follower.exec("redis-cli", ...line.split(" ")).output).toBe("NOAUTH Authentication required.");
  leader.exec("redis-cli", "-a", "a", "set", "x", "1");
  expect(follower.exec("redis-cli", "--no-auth-warning", "-a", "b", "get", "x").output).toBe("1");
});

it("stress consumes the requested resources, up to its limits", () => {
  const busy = machine.run("polinux/stress", {
    command: ["stress"],
    args: ["--cpu", "2"],
    resources: limits,
  });
  expect(busy.cpuMilli).toBe(490);
  const big = machine.run("polinux/stress", {
    command: ["stress"],
    args: ["--vm", "1", "--vm-bytes", "150M", "--vm-hang", "1"],
    resources: limits,
  });
  expect(big.exitCode).toBe(137);
  const small = machine.run("vish/stress", {
    args: ["-cpus", "2", "-mem-total", "50Mi", "-mem-alloc-size", "10Mi", "-mem-alloc-sleep", "1s"],
    resources: limits,
  });
  expect(small.exitCode).toBeUndefined();
  expect(small.memoryBytes).toBeGreaterThan(50 * MIB);
});

it("perl computes pi", () => {
  const pi = machine.run("perl:5.34", { command: ["perl", "-Mbignum=bpi", "-wle", "print bpi(2000)"] });
  expect(pi.log).toHaveLength(2002);
  expect(pi.log).toMatch(/^3\.14159265358979323846/);
});

it("runs a stand-in for an unknown image", () => {
  const container = { name: "shop", ports: [{ containerPort: 8080 }, { containerPort: 9090 }] };
  const shop = machine.run("myteam/shop:7", { spec: { container, pod: { containers: [container] } } });
  expect(shop.get(":9090/any")).toBe(`200 ${shop.name} myteam/shop:7\n`);
  expect(shop.exec("bin/check", "--all").exitCode).toBe(0);
  const job = machine.run("myteam/migrate", {
    command: ["python", "migrate.py"],
    spec: { container: { name: "job" }, pod: { containers: [], restartPolicy: "Never" } },
  });
  expect(job.exitCode).toBe(0);
});

it("sample apps fail as their books describe", () => {
  const probe = machine.run("gcr.io/kuar-demo/kuard-amd64:blue");
  expect(probe.get(":8080/ready")).toBe("200 ok");
  expect(probe.exec("wget", "-qO-", "localhost:8080/ready/api").output).toContain('"failNext":0');
  const third = machine.run("luksa/kubia:v3");
  const queue = (verb: string, ...how: string[]): string =>
    third.exec("curl", "-s", ...how, `${probe.ip}:8080/memq/server/queues/keys${verb}`).output;
  queue("", "-X", "PUT");
  queue("/enqueue", "-d", "first");
  expect(queue("/dequeue", "-X", "POST")).toContain('"body":"first"');
  const keys = "--keygen-enable --keygen-exit-on-complete --keygen-exit-code=1 --keygen-num-to-gen=3";
  const generator = machine.run("gcr.io/kuar-demo/kuard-amd64:blue", {
    command: ["/kuard", ...keys.split(" ")],
  });
  machine.wait(20);
  expect(generator.log).toMatch(/3\/3\) Item done: SHA256:/);
  expect(generator.exitCode).toBe(1);
  const answers = Array.from({ length: 5 }, () => third.get(":8080/"));
  expect(answers[3]).toBe(`200 This is v3 running in pod ${third.name}\n`);
  expect(answers[4]).toMatch(/^500 Some internal error/);
  expect(machine.run("luksa/kubia").get(":8080/")).toMatch(/^200 You've hit pod-/);
});

it("Kiada calls its services and reports those that are unavailable", () => {
  const mongo = machine.run("mongo:7");
  const insert = 'db.questions.insertOne({ id: 7, text: "Who?", answers: ["I"], correctAnswerIndex: 0 })';
  mongo.exec("mongosh", "kiada", "--eval", insert);
  const quiz = machine.run("luksa/quiz-api:0.1", { args: [`--mongo-address=mongodb://${mongo.ip}:27017`] });
  expect(quiz.get(":8080/questions/7")).toMatch(/^200 \{"id":7,"text":"Who\?"/);
  const QUIZ_URL = `http://${quiz.ip}:8080`;
  const kiada = machine.run(
    "luksa/kiada:0.5",
    variables({ QUIZ_URL, QUOTE_URL: `http://${mongo.ip}:1/quote` }),
  );
  expect(kiada.get(":8080/")).toMatch(/ERROR: connect ECONNREFUSED [^]*POP QUIZ\nWho\?\n0\) I\n/);
  const proxy = machine.run("luksa/kiada-ssl-proxy:0.1");
  expect(proxy.get(":9901/ready")).toBe("200 LIVE\n");
  expect(proxy.get(":9901/healthcheck/fail")).toBe("200 OK\n");
  expect(proxy.get(":9901/ready")).toMatch(/^503/);
});

it("provides database clients in unknown images", () => {
  const redis = machine.run("redis:8");
  const tools = machine.run("myteam/tools:1", { command: ["sleep", "1000"] });
  expect(tools.exec("redis-cli", "-h", redis.ip, "PING").output).toBe("PONG");
  expect(tools.exec("mysql", "-h", redis.ip, "-e", "select 1").exitCode).toBe(1);
});

it("a program reports an error and exits on a read-only filesystem", () => {
  const generator = machine.run("k8spatterns/random-generator:1.0", { readOnlyRoot: true });
  machine.wait(5);
  expect(generator.log).toBe("java: /tmp/random-generator-ready: Read-only file system\n");
  expect(generator.exitCode).toBe(1);
});

it("a stand-in adapts to its pod's limits and ports", () => {
  const tight = machine.run("myteam/shop:7", {
    resources: { ...limits, memoryLimit: 8 * MIB },
    spec: { container: { name: "shop" }, pod: { containers: [], securityContext: { runAsNonRoot: true } } },
  });
  expect(tight.exitCode).toBeUndefined();
  expect(tight.exec("id", "-u").output).toBe("1000");
  // No port is declared.
  expect(tight.get(":3000/")).toBe(`200 ${tight.name} myteam/shop:7\n`);
  expect(
    machine
      .run("myteam/shop:7", {
        spec: { container: { name: "shop" }, pod: { containers: [{ name: "other" }] } },
      })
      .get(":3000/"),
  ).toContain("refused");
  // With hostNetwork, stand-ins must not cause port conflicts.
  const agents = ["a", "b"].map((name) => machine.run(`myteam/${name}:1`, {}, { hostNetwork: true }));
  expect(agents.map(({ exitCode }) => exitCode)).toEqual([undefined, undefined]);
});

it("runs programs under their real binary names", () => {
  const podinfo = machine.run("ghcr.io/stefanprodan/podinfo:6.14.1", {
    command: ["./podinfo", "--port=3306"],
  });
  expect(podinfo.get(":3306/healthz")).toContain('"status": "OK"');
  expect(podinfo.exec("podcli", "check", "http", "localhost:3306/readyz").exitCode).toBe(0);
  expect(podinfo.exec("podcli", "check", "http", "localhost:1/readyz").exitCode).toBe(1);
});

it("copies a program out of an unknown image and runs it from another location", () => {
  const script = (image: string, text: string) => machine.run(image, { command: ["sh", "-c", text] });
  const copied = script(
    "myteam/agent",
    "cp -n /opt/agent/bin/agent /tmp/mine && /tmp/mine --install && cd /opt/agent && cp --update=none *.jar /tmp",
  );
  expect([copied.log, copied.exitCode]).toEqual(["listening\n", undefined]);
  expect(script("busybox", "cp /opt/agent/bin/agent /tmp/mine").exitCode).toBe(1);
  expect(script("busybox", "echo a > a; echo b > b; cp -n a b; cat b").log).toBe("b\n");
});

it("jenkins logs its initial password and installs plugins", () => {
  const jenkins = machine.run("jenkins/jenkins:lts-jdk21");
  const below = machine.run("jenkins/jenkins", variables({ JENKINS_OPTS: "--prefix=/ci" }));
  machine.wait(20);
  expect(jenkins.log).toContain("Jenkins is fully up and running");
  const password = jenkins.exec("cat", "/var/jenkins_home/secrets/initialAdminPassword").output;
  expect(jenkins.log).toContain(`\n${password}\n`);
  expect(jenkins.get(":8080/login")).toMatch(/^200 /);
  expect(below.get(":8080/ci/login")).toMatch(/^200 /);
});

it("python runs simple scripts and uses a stand-in for others", () => {
  const script = (text: string) => machine.run("python:3", { command: ["python3", "-c", text] });
  const failed = script("import sys\nprint('no')\nsys.exit(3)");
  expect([failed.log, failed.exitCode]).toEqual(["no\n", 3]);
  expect(script("import flask; flask.run()").exitCode).toBeUndefined();
});

it("sysctls are per machine and writable only by privileged containers", () => {
  const set = ["sysctl", "-w", "vm.max_map_count=262144"];
  const plain = machine.run("busybox", { command: set });
  expect([plain.exitCode, plain.log]).toEqual([
    1,
    "sysctl: error setting key 'vm.max_map_count': Read-only file system\n",
  ]);
  expect(machine.run("busybox", { command: set, privileged: true }).log).toBe("vm.max_map_count = 262144\n");
  const sysctls = new Map([["net.core.somaxconn", "1024"]]);
  const idle = { command: ["sleep", "1000"] };
  const own = machine.run("busybox", idle, { sysctls });
  expect(own.exec("sysctl", "-n", "vm.max_map_count", "net.core.somaxconn").output).toBe("262144\n1024");
  expect(own.exec("cat", "/proc/sys/net/core/somaxconn").output).toBe("1024");
  expect(machine.run("busybox", idle).exec("sysctl", "net.core.somaxconn").output).toBe(
    "net.core.somaxconn = 4096",
  );
});

it("vault stays sealed until it receives the unseal keys", () => {
  expect(machine.run("hashicorp/vault:1.21").exec("vault", "status").exitCode).toBe(0);
  const vault = machine.run("hashicorp/vault:1.21", {
    command: ["sh", "-c", "/usr/local/bin/docker-entrypoint.sh vault server -config=/tmp/storageconfig.hcl"],
  });
  expect(vault.exec("vault", "status")).toMatchObject({
    exitCode: 2,
    output: expect.stringMatching(/Sealed +true/),
  });
  const { output } = vault.exec(
    "vault",
    "operator",
    "init",
    "-key-shares=2",
    "-key-threshold=2",
    "-format=json",
  );
  const keys = [...output.matchAll(/"(\w{20,}=*)"/g)].map(([, key = ""]) => key);
  expect(vault.exec("vault", "operator", "unseal", keys[0] ?? "").output).toMatch(/Unseal Progress +1\/2/);
  vault.exec("vault", "operator", "unseal", keys[1] ?? "");
  expect(vault.exec("vault", "status").exitCode).toBe(0);
});

it("elasticsearch 7 requires discovery settings", () => {
  const run = (tag: string, env: Readonly<Record<string, string>>) => {
    const search = machine.run(`elasticsearch:${tag}`, variables(env));
    machine.wait(15);
    return search.exitCode;
  };
  expect(run("7.17.9", {})).toBe(78);
  expect(run("7.17.9", { "discovery.type": "single-node" })).toBeUndefined();
  expect(run("8.15.0", {})).toBeUndefined();
});
