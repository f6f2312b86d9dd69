import { describe, expect, it } from "vitest";
import { services } from "../../../api/kinds/service";
import type { PodSpec } from "../../../api/types";
import { shell, testNode, web } from "../../../../testing/harness/kubelet-world";
import { containersOn } from "../../runtime/shims";
import { variableIn } from "./env-file";
import { expand } from "./expansion";
import { resourceValue } from "./pod-fields";
import { variablesOf } from "./service-variables";

type Container = PodSpec["containers"][0];

/** A booted node, with a helper that reports how a container's program ran. */
function node() {
  const n = testNode();
  n.boot();
  return {
    ...n,
    /** Runs a container to completion and returns its output. */
    once(container: Partial<Container>, spec: Partial<PodSpec> = {}): string[] {
      n.create("once", { restartPolicy: "Never", containers: [shell("", container)], ...spec });
      n.until(() => ["Succeeded", "Failed"].includes(n.pod("once").status.phase ?? ""));
      const found = containersOn(n.host).findLast((c) => c.config.name === "main");
      return (found?.logFile.from(0) ?? []).map(({ text }) => (typeof text === "string" ? text : text()));
    },
  };
}

it.each([
  ["$(A) $(B) $(NO) $A", "1 2 $(NO) $A"],
  ["$$(A) $$$(A) $$", "$(A) $1 $"],
  ["$(A $()", "$(A $()"],
])("expands %s to %s", (text, expanded) => {
  const values = new Map([
    ["A", "1"],
    ["B", "2"],
  ]);
  expect(expand(text, (name) => values.get(name))).toBe(expanded);
});

it.each([
  ["limits.cpu", undefined, "1"],
  ["limits.cpu", "1m", "500"],
  ["requests.cpu", undefined, "0"],
  ["limits.memory", undefined, "2147483648"],
  ["limits.memory", "1Mi", "2048"],
  ["requests.memory", "1Mi", "1"],
])("formats %s with divisor %s as %s", (resource, divisor, text) => {
  const resources = { limits: { cpu: "500m" }, requests: { memory: "1000k" } };
  const place = { podIp: "", hostIp: "", allocatable: { memory: "2Gi" } };
  const reference = divisor === undefined ? { resource } : { resource, divisor };
  expect(resourceValue(reference, { name: "c", resources }, place)).toBe(text);
});

describe("Services", () => {
  const ports = [
    { port: 80, name: "http" },
    { port: 53, protocol: "UDP", name: "dns-x" },
  ];

  it("are exposed as environment variables", () => {
    const service = { metadata: { name: "my-web" }, spec: { clusterIP: "10.96.1.1", ports } };
    const made = variablesOf(service as unknown as Parameters<typeof variablesOf>[0]);
    expect(made.map(({ name, value }) => `${name}=${value}`)).toEqual([
      "MY_WEB_SERVICE_HOST=10.96.1.1",
      "MY_WEB_SERVICE_PORT=80",
      "MY_WEB_SERVICE_PORT_HTTP=80",
      "MY_WEB_SERVICE_PORT_DNS_X=53",
      "MY_WEB_PORT=tcp://10.96.1.1:80",
      "MY_WEB_PORT_80_TCP=tcp://10.96.1.1:80",
      "MY_WEB_PORT_80_TCP_PROTO=tcp",
      "MY_WEB_PORT_80_TCP_PORT=80",
      "MY_WEB_PORT_80_TCP_ADDR=10.96.1.1",
      "MY_WEB_PORT_53_UDP=udp://10.96.1.1:53",
      "MY_WEB_PORT_53_UDP_PROTO=udp",
      "MY_WEB_PORT_53_UDP_PORT=53",
      "MY_WEB_PORT_53_UDP_ADDR=10.96.1.1",
    ]);
  });

  it("are linked if they predate the pod in its namespace; `kubernetes` always is", () => {
    const n = node();
    const service = (name: string, clusterIP: string): void =>
      void n.api.create(services, {
        apiVersion: "v1",
        kind: "Service",
        metadata: { name, namespace: "default" },
        spec: { clusterIP, ports: [{ port: 443 }] },
      });
    service("kubernetes", "10.96.0.1");
    service("headless", "None");
    service("first", "10.96.0.2");
    const command = ["echo", "$(KUBERNETES_SERVICE_HOST)", "$(FIRST_SERVICE_HOST)", "$(LATE)", "$(OWN)"];
    const env = [
      { name: "FIRST_SERVICE_HOST", value: "mine" },
      { name: "OWN", value: "at $(FIRST_SERVICE_HOST)" },
    ];
    expect(n.once({ command, env })).toEqual(["10.96.0.1 mine $(LATE) at mine"]);
    n.api.remove("pods", "default", "once");
    n.run(5);
    const plain = { command: ["echo", "$(KUBERNETES_SERVICE_HOST)", "$(FIRST_SERVICE_HOST)"] };
    expect(n.once(plain, { enableServiceLinks: false, containers: [shell("", plain)] })).toEqual([
      "10.96.0.1 $(FIRST_SERVICE_HOST)",
    ]);
  });
});

it("sets a pod's hostname and /etc/hosts", () => {
  const n = node();
  const lines = n.once(
    { command: ["sh", "-c", "hostname; cat /etc/hostname; tail -n 4 /etc/hosts"] },
    {
      hostname: "db",
      subdomain: "data",
      hostAliases: [{ ip: "1.2.3.4", hostnames: ["a.example", "b.example"] }],
    },
  );
  expect(lines).toEqual([
    "db",
    "db",
    "10.244.1.2\tdb.data.default.svc.cluster.local\tdb",
    "",
    "# Entries added by HostAliases.",
    "1.2.3.4\ta.example\tb.example",
  ]);
});

describe("setHostnameAsFQDN", () => {
  const spec = { hostname: "a", subdomain: "b", setHostnameAsFQDN: true };

  it("sets the hostname to the FQDN", () => {
    const lines = node().once(
      { command: ["sh", "-c", "hostname; cat /etc/hostname; tail -n 1 /etc/hosts"] },
      spec,
    );
    const name = "a.b.default.svc.cluster.local";
    expect(lines).toEqual([name, name, `10.244.1.2\t${name}\ta`]);
  });

  it("does not start a pod whose FQDN exceeds the kernel limit", () => {
    const n = node();
    n.create("p", { ...spec, hostname: "a".repeat(40), containers: [web()] });
    n.run(3);
    expect(n.messages("p")).toContainEqual(
      expect.stringMatching(
        /^Failed to create pod sandbox: .*FQDN a+\.b\.default.* is too long \(64 characters/,
      ),
    );
  });
});

describe("fileKeyRef variables", () => {
  it.each([
    ["A='1'", "1"],
    ["# A='0'\n\n  A='1' # one\nA='2'", "1"],
    ["B='x\ny'\nA='a\nb'\n", "a\nb"],
    ["A= '1'", ""],
    ["B='1'", ""],
    ["A='1'\nB=2", "1"],
    ["B=2\nA='1'", undefined],
    ['A="1"', undefined],
    ["A = '1'", undefined],
    ["A='1''2'", undefined],
    ["A='1", undefined],
    ["A", undefined],
  ])("reads %j as A=%j", (text, value) => {
    expect(variableIn(text, "A")).toBe(value);
  });

  const withFileKeyRef = (key: string, optional = false, path = "config.env"): Partial<Container> => {
    const fileKeyRef = { volumeName: "v", path, key, optional };
    const valueFrom: object = { fileKeyRef };
    return { command: ["sh", "-c", "echo ${DB-none}"], env: [{ name: "DB", valueFrom }] };
  };
  const spec = (container: Partial<Container>): Partial<PodSpec> => ({
    initContainers: [
      {
        ...shell("echo \"ADDRESS='address'\" > /data/config.env"),
        name: "setup",
        volumeMounts: [{ name: "v", mountPath: "/data" }],
      },
    ],
    containers: [shell("", container)],
    volumes: [{ name: "v", emptyDir: {} }],
  });

  it("are read from a file written by an init container", () => {
    expect(node().once({}, spec(withFileKeyRef("ADDRESS")))).toEqual(["address"]);
    expect(node().once({}, spec(withFileKeyRef("OTHER", true)))).toEqual(["none"]);
  });

  it.each([
    [withFileKeyRef("OTHER"), /^environment variable key "OTHER" not found in file ".*config.env"$/],
    [withFileKeyRef("ADDRESS", true, "other.env"), /^couldn't parse env file$/],
  ])("block the container's start if they are missing", (container, message) => {
    const n = node();
    n.create("p", spec(container));
    n.run(25);
    expect(n.status("p")?.state?.waiting).toMatchObject({
      reason: "CreateContainerConfigError",
      message: expect.stringMatching(message),
    });
  });
});

it("honors shareProcessNamespace", () => {
  const n = node();
  const look = shell("sleep 2; ps", { name: "main" });
  const other = shell("", { name: "other", command: ["sleep", "1000"] });
  const seen = (spec: Partial<PodSpec>): readonly string[] => {
    n.create("p", { restartPolicy: "Never", containers: [other, look], ...spec });
    n.run(5);
    const found = containersOn(n.host).findLast((c) => c.config.name === "main");
    const lines = (found?.logFile.from(0) ?? []).map(({ text }) =>
      typeof text === "string" ? text : text(),
    );
    n.api.remove("pods", "default", "p");
    n.run(40);
    return lines.slice(1).map((line) => line.replace(/^.* 0:00 /, ""));
  };
  expect(seen({})).toEqual(["sh -c sleep 2; ps", "ps"]);
  expect(seen({ shareProcessNamespace: true })).toEqual(["/pause", "sleep 1000", "sh -c sleep 2; ps", "ps"]);
  const into =
    "tr '\\0' ' ' < /proc/1/cmdline; tr '\\0' '\\n' < /proc/1/environ | grep NAME=o; cat /proc/1/root/x";
  const ephemeralContainers = [
    { ...shell(`sleep 2; ps; ${into}`, { name: "debug" }), targetContainerName: "other" },
  ];
  const writer = shell("echo own > /x; sleep 1000", {
    name: "other",
    env: [{ name: "NAME", value: "other" }],
  });
  n.create("q", { containers: [writer], ephemeralContainers });
  n.run(5);
  const debug = containersOn(n.host).findLast((c) => c.config.name === "debug");
  const lines = debug?.logFile.from(0).map(({ text }) => (typeof text === "string" ? text : text()));
  expect(lines?.join("\n")).toContain("sleep 1000");
  expect(lines?.slice(-2)).toEqual(["sh -c echo own > /x; sleep 1000 NAME=other", "own"]);
});

it("rejects pods with forbidden sysctls", () => {
  const n = node();
  const sysctls = [{ name: "vm.max_map_count", value: "262144" }];
  n.create("p", { securityContext: { sysctls }, containers: [web()] });
  n.run(3);
  expect(n.pod("p").status).toMatchObject({
    phase: "Failed",
    reason: "SysctlForbidden",
    message: expect.stringContaining('forbidden sysctl: "vm.max_map_count" not allowlisted'),
  });
});

describe("termination messages", () => {
  const message = (container: Partial<Container>): string | undefined => {
    const n = node();
    n.once(container);
    return n.status("once")?.state?.terminated?.message;
  };
  const fails = { command: ["sh", "-c", "echo one; echo two; exit 3"] };

  it("are read from terminationMessagePath", () => {
    expect(message({ command: ["sh", "-c", "echo bye > /dev/termination-log"] })).toBe("bye\n");
    const path = "/tmp/why";
    expect(message({ command: ["sh", "-c", `echo bye > ${path}`], terminationMessagePath: path })).toBe(
      "bye\n",
    );
    expect(message(fails)).toBeUndefined();
  });

  it("use the log tail on failure with FallbackToLogsOnError", () => {
    const terminationMessagePolicy = "FallbackToLogsOnError";
    expect(message({ ...fails, terminationMessagePolicy })).toBe("one\ntwo\n");
    expect(message({ command: ["echo", "fine"], terminationMessagePolicy })).toBeUndefined();
  });
});

it.each<[string, PodSpec["securityContext"], Container["securityContext"], string | undefined]>([
  [
    "the image's user is root",
    { runAsNonRoot: true },
    {},
    "container has runAsNonRoot and image will run as root",
  ],
  [
    "the container's user is root",
    { runAsNonRoot: true },
    { runAsUser: 0 },
    "container's runAsUser breaks non-root policy",
  ],
  ["the pod sets a non-root user", { runAsUser: 7 }, { runAsNonRoot: true }, undefined],
  ["root is allowed", { runAsNonRoot: true }, { runAsNonRoot: false }, undefined],
])("enforces runAsNonRoot when %s", (_when, securityContext, own, problem) => {
  const n = node();
  const container = web({ securityContext: own ?? {} });
  const { uid } = n.create("p", { securityContext: securityContext ?? {}, containers: [container] }).metadata;
  n.run(3);
  const waiting = n.status("p")?.state?.waiting;
  if (problem === undefined) expect(waiting).toBeUndefined();
  else {
    const text = `${problem} (pod: "p_default(${uid})", container: web)`;
    expect(waiting).toEqual({ reason: "CreateContainerConfigError", message: text });
    expect(n.messages("p")).toContain(`Error: ${text}`);
  }
});

it("assumes that unknown programs create the files that their probes check", () => {
  const n = node();
  const ready = (name: string, ...command: readonly string[]): void => {
    const readinessProbe = { exec: { command: [...command] }, periodSeconds: 1 };
    n.create(name, { containers: [{ name, image: "ghcr.io/somebody/operator:1", readinessProbe }] });
  };
  ready("cats", "cat", "/tmp/operator-ready");
  ready("tests", "sh", "-c", "test -f /run/is/up && [ -e /tmp/x ]");
  ready("fails", "sh", "-c", "exit 1");
  n.run(10);
  expect(["cats", "tests", "fails"].map((name) => n.status(name)?.ready)).toEqual([true, true, false]);
});
