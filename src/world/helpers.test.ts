/** Helper programs that manifests call in well-known images: probes, hooks and packaged tools. */
import { expect, it } from "vitest";
import { run } from "../testing/harness/container-command";
import { ContainerMachine } from "../testing/harness/containers";
import { PACKAGES, toolsIn } from "../machine/userland/tools/packages";
import { traitOf } from "../machine/world";

const machine = new ContainerMachine();
const env = ["POSTGRES_PASSWORD", "MYSQL_ROOT_PASSWORD"].map((name) => ({ name, value: "a" }));

it.each([
  [
    "rabbitmq:4",
    "rabbitmq-diagnostics -q ping && rabbitmqctl -t 5 status",
    /^Ping succeeded\n.* is running$/,
  ],
  ["rabbitmq:4", "rabbitmq-plugins enable rabbitmq_shovel", /not modelled here/],
  ["mariadb:10.11", "healthcheck.sh --connect && mariadb --version", /^mariadb from 10\.11-MariaDB/],
  ["postgres:16.3", "postgres -V; gosu postgres whoami", /^postgres \(PostgreSQL\) 16\.3\npostgres$/],
  ["mongo:7", "pgrep mongod && mongodump", /^1\nmongodump: not modelled here/],
  ["redis:7.2", "redis-server --version", /^Redis server v=7\.2 /],
  [
    "nginx",
    "service nginx status; pidof nginx; echo '$HOME' | envsubst",
    /^nginx is running\.\n2 1\n\/root$/,
  ],
  ["httpd", "apachectl configtest; httpd -v", /^Syntax OK\nServer version: Apache/],
])("%s responds to its client: %s", (image, line, answer) => {
  const server = machine.run(image, { env });
  machine.wait(10);
  expect(server.exec("sh", "-c", line)).toMatchObject({ exitCode: 0, output: expect.stringMatching(answer) });
});

it.each([
  ["rabbitmq:4", "rabbitmq-diagnostics ping", 69],
  ["mariadb:11", "healthcheck.sh --connect", 1],
  ["nginx", "service nginx status", 3],
])("%s reports that its server is not running: %s", (image, line, code) => {
  expect(machine.run(image, { command: ["sleep", "1d"] }).exec("sh", "-c", line).exitCode).toBe(code);
});

it("restarts an nginx that is not the container's first process", () => {
  const line = "service nginx start; service nginx restart; sleep 2; curl -s localhost";
  const { output } = machine.run("nginx", { command: ["sleep", "1d"] }).exec("sh", "-c", line);
  expect(output).toContain("Welcome to nginx!");
});

it.each([
  ["mariadb:10.6", ["docker-entrypoint.sh", "mysqld", "--skip-name-resolve"]],
  ["wordpress", ["docker-entrypoint.sh", "apache2-foreground"]],
  ["httpd", ["apachectl", "-D", "FOREGROUND"]],
  ["redis:7", ["redis-sentinel", "/etc/sentinel.conf"]],
])("starts %s with the command %j", (image, command) => {
  const server = machine.run(image, { command, env });
  machine.wait(10);
  expect(server.exitCode).toBeUndefined();
});

it("installs database clients from packages", () => {
  const { ip } = machine.run("redis:7");
  const line = `which redis-cli; apk add redis postgresql17-client > /dev/null; redis-cli -h ${ip} ping; psql -V`;
  const client = machine.run("alpine:3.22", { command: ["sh", "-c", line] });
  machine.wait(10);
  expect(client.log).toBe("PONG\npsql (PostgreSQL) 18.1\n");
});

it("installs unmodeled programs that identify themselves as stand-ins", () => {
  const line =
    "which rsync; apk add rsync ipset iproute2 iptables > /dev/null; rsync a b && ipset list && tc qdisc";
  const job = machine.run("alpine:3.22", { command: ["sh", "-c", `${line} && which iptables`] });
  machine.wait(10);
  expect(job.log).toMatch(
    /^rsync: not modelled.*\nipset: not modelled.*\ntc: not modelled.*\n.*\/iptables\n$/,
  );
  expect(job.exitCode).toBe(0);
});

const packaged = Object.keys(PACKAGES)
  .flatMap(toolsIn)
  .filter((tool) => traitOf("packaged", tool) !== undefined);

it.each([...new Set(packaged)])("installs %s from a package, using an image's model", (tool) => {
  const name = Object.keys(PACKAGES).find((one) => toolsIn(one).includes(tool));
  const client = machine.run("alpine:3.22", {
    command: ["sh", "-c", `apk add ${name} && ${tool} --version`],
  });
  machine.wait(10);
  expect(client.log).toContain(`Installing ${name}`);
  expect(client.log).not.toMatch(/not found|not modelled/);
});

it("inotifywait waits for a change", () => {
  const line =
    "apk add inotify-tools > /dev/null; mkdir /c; echo 1 > /c/a; (sleep 3; echo 2 > /c/a; sleep 3; touch /c/b) & " +
    "inotifywait -q -e modify /c/a; inotifywait -q /c; inotifywait -q -t 2 /c; echo $?";
  const watcher = machine.run("alpine", { command: ["sh", "-c", line] });
  machine.wait(15);
  expect(watcher.log).toBe("/c/a MODIFY \n/c/ CREATE b\n2\n");
});

it("bc computes thousands of digits and rejects unbounded computations", () => {
  const line =
    "echo 'scale=2000; 4*a(1)' | BC_LINE_LENGTH=0 bc -l | cut -c764-769; echo '9^9^9; 1' | bc; echo 'while (1) 1' | bc";
  const job = machine.run("alpine", { command: ["sh", "-c", line] });
  machine.wait(30);
  expect(job.log).toMatch(/^999999\n.*exponent too large.*\n.*not: while\n$/);
});

it("supports common file operations in container scripts", () => {
  const line =
    "cd /tmp; echo 'echo ran' > a; chmod +x a; cp a b; ./b; sed -i '1i #!/usr/bin/env bash' b; ./b; " +
    " chown $(id -u):$(id -g) b && echo kept; chown 0 b; " +
    "[ $(cat /proc/sys/kernel/hostname) = $(hostname) ] && id -u www-data";
  const { log } = machine.run("debian", { command: ["sh", "-c", line], user: { uid: 999, gid: 999 } });
  expect(log).toMatch(/^ran\nran\nkept\nchown: .*Operation not permitted\n33\n$/);
});

it("lets a probe check the age of a heartbeat file", () => {
  const worker = machine.run("busybox", {
    command: ["sh", "-c", "cd /tmp; touch old beat; sleep 100; touch beat; sleep 1d"],
  });
  const fresh = (): string => worker.exec("find", "/tmp", "-type", "f", "-mmin", "-1").output;
  machine.wait(110);
  expect(fresh()).toBe("/tmp/beat");
  const line =
    "cd /tmp; echo $(( $(stat -c %Y beat) - $(date -r old +%s) )); ls -tr | xargs; mountpoint -q . || tty";
  expect(worker.exec("sh", "-c", line).output).toBe("100\nold beat\nnot a tty");
  machine.wait(60);
  expect(fresh()).toBe("");
  expect(worker.exec("sh", "-c", "touch -t 202001020304 /tmp/old; date -r /tmp/old +%FT%R").output).toBe(
    "2020-01-02T03:04",
  );
});

it("lets bash connect to a port through /dev/tcp", () => {
  const { ip } = machine.run("nginx");
  const client = machine.run("debian", { command: ["sleep", "1d"] });
  const bash = (line: string) => client.exec("bash", "-c", line);
  expect(bash(`echo > /dev/tcp/${ip}/80 && < /dev/tcp/${ip}/80`).exitCode).toBe(0);
  expect(bash(`: > /dev/tcp/${ip}/81`)).toMatchObject({
    exitCode: 1,
    output: expect.stringContaining("refused"),
  });
  const asked = bash(`exec 3<>/dev/tcp/${ip}/80; printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; head -1 <&3`);
  expect(asked.output).toContain("200 OK");
});

it("provides the tools that setup and HTTP check scripts need", () => {
  const { ip } = machine.run("nginx");
  const line =
    "apk upgrade && apk add --virtual .deps curl=8.1 jq > /dev/null && apk del jq; which jq; " +
    "adduser -D -H ada; id -u ada; " +
    `grep -c processor /proc/cpuinfo; curl -sf -w '%{http_code} %{content_type}' ${ip}/none; echo " $?"`;
  const client = machine.run("alpine", { command: ["sh", "-c", line] });
  machine.wait(10);
  expect(client.log).toMatch(/^1000\n\d+\n404 text\/html 22\n$/);
});

it("terminates a program whose input exceeds the size limit", () => {
  const words = ["python", "-c", "import sys; sys.stdin.read()"];
  const { code, err } = run(words, { image: "python:3.13", input: "a\n".repeat(9_000_000) });
  expect([code, err]).toEqual([1, "python: memory exhausted\n"]);
});
