import { describe, expect, it } from "vitest";
import { configMaps } from "../../../api/kinds/config-map";
import { secrets } from "../../../api/kinds/secret";
import { value } from "../../../api/notation/quantity";
import type { PodSpec, Volume } from "../../../api/types";
import { shell, testNode, web } from "../../../../testing/harness/kubelet-world";
import { containersOn } from "../../runtime/shims";

type Mounts = NonNullable<PodSpec["containers"][0]["volumeMounts"]>;

/** A booted node, with helpers to create objects and read container logs. */
function node() {
  const n = testNode();
  n.boot();
  const put = (def: typeof configMaps | typeof secrets, name: string, data: Record<string, string>): void =>
    void n.api.create(def, {
      apiVersion: "v1",
      kind: def.kind,
      metadata: { name, namespace: "default" },
      data,
    });
  return {
    ...n,
    configMap: (name: string, data: Record<string, string>) => put(configMaps, name, data),
    secret: (name: string, data: Record<string, string>) => put(secrets, name, data),
    /** Returns the log lines of a container's latest instance. */
    log(container: string): string[] {
      const found = containersOn(n.host).findLast((c) => c.config.name === container);
      return (found?.logFile.from(0) ?? []).map(({ text }) => (typeof text === "string" ? text : text()));
    },
    /** Runs a script to completion in a pod with one volume. */
    once(
      volume: Partial<Volume>,
      script: string,
      mount: Partial<Mounts[0]> = {},
      spec: Partial<PodSpec> = {},
    ): string[] {
      const volumeMounts = [{ name: "v", mountPath: "/v", ...mount }];
      n.create("once", {
        restartPolicy: "Never",
        volumes: [{ name: "v", ...volume }],
        containers: [shell(script, { volumeMounts })],
        ...spec,
      });
      n.until(() => ["Succeeded", "Failed"].includes(n.pod("once").status.phase ?? ""));
      return this.log("main");
    },
  };
}

describe("a volume", () => {
  it("exposes all ConfigMap keys, or the selected items at their paths", () => {
    const n = node();
    n.configMap("conf", { greeting: "hello", other: "x" });
    expect(n.once({ configMap: { name: "conf" } }, "ls /v; cat /v/greeting")).toEqual([
      "greeting",
      "other",
      "hello",
    ]);
    n.api.remove("pods", "default", "once");
    n.run(5);
    const items = [{ key: "greeting", path: "deep/er/file", mode: 0o400 }];
    expect(n.once({ configMap: { name: "conf", items } }, "ls /v; cat /v/deep/er/file")).toEqual([
      "deep",
      "hello",
    ]);
  });

  it("exposes decoded Secret data read-only", () => {
    const n = node();
    n.secret("login", { user: "YW5uYQ==" });
    const lines = n.once(
      { secret: { secretName: "login" } },
      "cat /v/user; echo; echo x >> /v/user; echo $?",
    );
    expect(lines[0]).toBe("anna");
    expect(lines.join("\n")).toMatch(/sh: can't create \/v\/user: Read-only file system/);
  });

  it("exposes downward API fields, defaulting limits to node allocatable", () => {
    const n = node();
    const items = [
      { path: "labels", fieldRef: { fieldPath: "metadata.labels" } },
      { path: "name", fieldRef: { fieldPath: "metadata.name" } },
      { path: "cpu", resourceFieldRef: { containerName: "main", resource: "limits.cpu" } },
    ];
    const sources = [{ downwardAPI: { items } }];
    expect(n.once({ projected: { sources } }, "cat /v/name; echo; cat /v/cpu")).toEqual(["once", "4"]);
  });

  it("of type emptyDir is shared by containers and removed with the pod", () => {
    const n = node();
    const volumeMounts = [{ name: "v", mountPath: "/v" }];
    n.create("p", {
      volumes: [{ name: "v", emptyDir: {} }],
      initContainers: [shell("echo first > /v/note", { name: "init", volumeMounts })],
      containers: [
        shell("echo again >> /v/note; sleep 3; exit 1", { name: "a", volumeMounts }),
        shell("sleep 8; cat /v/note; sleep 1000", { name: "b", volumeMounts }),
      ],
    });
    n.run(15);
    expect(n.log("b")).toEqual(["first", "again", "again"]);
    expect(n.host.disk.list("/var/lib/kubelet/pods/")).toHaveLength(1);
    n.api.delete("pods", "default", "p");
    n.until(() => !n.hasPod("p"), 60);
    n.run(5);
    expect(n.host.disk.list("/var/lib/kubelet/pods/")).toEqual([]);
  });

  it("is writable by the pod's fsGroup", () => {
    const n = node();
    const securityContext = { runAsUser: 1000, fsGroup: 2000 };
    const lines = n.once({ emptyDir: {} }, "touch /v/x && echo fine; touch /etc/x", {}, { securityContext });
    expect(lines[0]).toBe("fine");
    expect(lines[1]).toMatch(/Permission denied/);
    n.api.remove("pods", "default", "once");
    n.run(5);
    expect(
      n.once({ emptyDir: {} }, "touch /v/x && echo fine", { subPath: "own" }, { securityContext }),
    ).toEqual(["fine"]);
  });

  it("supports subPathExpr", () => {
    const n = node();
    n.create("p", {
      volumes: [{ name: "v", emptyDir: {} }],
      containers: [
        shell("echo here > /v/x; sleep 1000", {
          name: "a",
          env: [{ name: "POD", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }],
          volumeMounts: [{ name: "v", mountPath: "/v", subPathExpr: "logs/$(POD)" }],
        }),
        shell("sleep 2; cat /all/logs/p/x; sleep 1000", {
          name: "b",
          volumeMounts: [{ name: "v", mountPath: "/all" }],
        }),
        shell("", { name: "c", volumeMounts: [{ name: "v", mountPath: "/v", subPathExpr: "$(NO)" }] }),
      ],
    });
    n.run(5);
    expect(n.log("b")).toEqual(["here"]);
    expect(n.status("p", 2)?.state?.waiting).toEqual({
      reason: "CreateContainerConfigError",
      message: "missing value for NO",
    });
  });
});

it("eventually reflects ConfigMap updates, unlike subPath mounts and env vars", () => {
  const n = node();
  n.configMap("conf", { key: "old" });
  const script = "while true; do echo $(cat /v/key) $(cat /part) $KEY; sleep 10; done";
  n.create("p", {
    volumes: [{ name: "v", configMap: { name: "conf" } }],
    containers: [
      shell(script, {
        env: [{ name: "KEY", valueFrom: { configMapKeyRef: { name: "conf", key: "key" } } }],
        volumeMounts: [
          { name: "v", mountPath: "/v" },
          { name: "v", mountPath: "/part", subPath: "key" },
        ],
      }),
    ],
  });
  n.run(5);
  n.api.change("configmaps", "default", "conf", (map) => ({ ...map, data: { key: "new" } }));
  n.run(20);
  expect(n.log("main").at(-1)).toBe("old old old");
  n.run(90);
  expect(n.log("main").at(-1)).toBe("new old old");
});

it("mounts standard host directories and devices", () => {
  const n = node();
  const volumes = [
    ["/sys/fs/bpf", "Directory"],
    ["/var/lib/kubelet/plugins_registry/", "Directory"],
    ["/var/run", "Directory"],
    ["/", "Directory"],
    ["/var/run/containerd/containerd.sock", "Socket"],
    ["/dev/fuse", "CharDevice"],
  ].map(([path = "", type = ""], i) => ({ name: `v${i}`, hostPath: { path, type } }));
  n.create("p", { volumes, containers: [web()] });
  n.run(5);
  expect(n.pod("p").status.phase).toBe("Running");
});

describe("a pod with a missing volume source", () => {
  it.each<[string, Partial<Volume>, string]>([
    ["a ConfigMap", { configMap: { name: "no" } }, 'configmap "no" not found'],
    ["a Secret", { secret: { secretName: "no" } }, 'secret "no" not found'],
    [
      "a key",
      { configMap: { name: "conf", items: [{ key: "no", path: "x" }] } },
      "configmap references non-existent config key: no",
    ],
    [
      "all projected sources",
      { projected: { sources: [{ configMap: { name: "no" } }, { secret: { name: "nor" } }] } },
      '[configmap "no" not found, secret "nor" not found]',
    ],
    [
      "a hostPath directory",
      { hostPath: { path: "/data/x", type: "Directory" } },
      "hostPath type check failed: /data/x is not a directory",
    ],
    [
      "the socket of another runtime",
      { hostPath: { path: "/var/run/docker.sock", type: "Socket" } },
      "hostPath type check failed: /var/run/docker.sock is not a socket file",
    ],
  ])("waits for %s and reports it", (_what, volume, why) => {
    const n = node();
    n.configMap("conf", {});
    n.create("p", { volumes: [{ name: "v", ...volume }], containers: [web()] });
    n.run(130);
    expect(n.pod("p").status.phase).toBe("Pending");
    expect(n.status("p")?.state?.waiting?.reason).toBe("ContainerCreating");
    expect(n.messages("p")).toEqual([`MountVolume.SetUp failed for volume "v" : ${why}`]);
  });

  it("waits until the ConfigMap exists, unless it is optional", () => {
    const n = node();
    const configMap = { name: "late" };
    n.create("p", { volumes: [{ name: "v", configMap }], containers: [web()] });
    n.create("q", {
      volumes: [{ name: "v", configMap: { ...configMap, optional: true } }],
      containers: [web()],
    });
    n.run(5);
    expect(n.running()).toEqual(["q/web"]);
    n.configMap("late", {});
    n.until(() => n.running().includes("p/web"), 15);
  });

  it("stops waiting when it is deleted", () => {
    const n = node();
    n.create("p", { volumes: [{ name: "v", configMap: { name: "no" } }], containers: [web()] });
    n.run(20);
    n.api.delete("pods", "default", "p");
    expect(n.until(() => !n.hasPod("p"), 10)).toBeLessThan(5_000_000);
  });
});

describe("an emptyDir with sizeLimit", () => {
  const write = "dd if=/dev/zero of=/v/big bs=1M count=10; echo $?; sleep 1000";
  const volumeMounts = [{ name: "v", mountPath: "/v" }];

  it("causes eviction when it exceeds the limit", () => {
    const n = node();
    const emptyDir = { sizeLimit: "5Mi" };
    n.create("p", { volumes: [{ name: "v", emptyDir }], containers: [shell(write, { volumeMounts })] });
    n.until(() => n.pod("p").status.phase === "Failed", 30);
    const message = 'Usage of EmptyDir volume "v" exceeds the limit "5Mi". ';
    expect(n.pod("p").status).toMatchObject({ reason: "Evicted", message });
    expect(n.messages("p").filter((m) => m === message)).toHaveLength(1);
    expect(n.running()).toEqual([]);
  });

  it("rejects writes beyond the limit if it is memory-backed", () => {
    const n = node();
    const emptyDir = { sizeLimit: "5Mi", medium: "Memory" };
    n.create("p", { volumes: [{ name: "v", emptyDir }], containers: [shell(write, { volumeMounts })] });
    n.run(30);
    expect(n.log("main").join("\n")).toMatch(/No space left on device/);
    expect(n.pod("p").status.phase).toBe("Running");
  });
});

it.each([
  ["its sizeLimit", "24Mi", "64Mi", 24],
  ["the pod's memory limit", "1Gi", "64Mi", 64],
  ["the node's allocatable memory", undefined, undefined, undefined],
])("sizes a memory-backed emptyDir by %s, if that is the smallest", (_what, sizeLimit, memory, mib) => {
  const n = node();
  const volumeMounts = [{ name: "v", mountPath: "/v" }];
  const resources = memory === undefined ? {} : { limits: { memory } };
  const containers = [shell("df -k /v", { volumeMounts, resources })];
  const emptyDir = { medium: "Memory", ...(sizeLimit && { sizeLimit }) };
  const [type, kib] = n.once({ emptyDir }, "", {}, { containers }).at(-1)!.split(/ +/);
  const expected = mib === undefined ? value(n.node().status.allocatable.memory) / 1024 : mib * 1024;
  expect([type, Number(kib)]).toEqual(["tmpfs", expected]);
});

it("mounts 1000 files, and keeps a disk-backed emptyDir across a power failure", () => {
  const n = node();
  const data = Object.fromEntries(Array.from({ length: 1000 }, (_, i) => [`key-${i}`, String(i)]));
  n.configMap("many", data);
  const volumeMounts = [
    { name: "many", mountPath: "/many" },
    { name: "disk", mountPath: "/disk" },
    { name: "memory", mountPath: "/memory" },
  ];
  n.create("p", {
    volumes: [
      { name: "many", configMap: { name: "many" } },
      { name: "disk", emptyDir: {} },
      { name: "memory", emptyDir: { medium: "Memory" } },
    ],
    containers: [
      shell("ls /many | wc -l; ls /disk /memory; touch /disk/kept /memory/lost; sleep 1000", {
        volumeMounts,
      }),
    ],
  });
  n.run(5);
  expect(n.log("main")[0]?.trim()).toBe("1000");
  n.host.powerOff();
  n.run(1);
  n.host.powerOn();
  n.until(() => n.status("p")?.restartCount === 1 && n.running().length === 1, 60);
  n.run(2);
  expect(n.log("main").join(" ")).toContain("kept");
  expect(n.log("main").join(" ")).not.toContain("lost");
});

describe("an image volume", () => {
  const volume = { image: { reference: "nginx:1.29", pullPolicy: "IfNotPresent" } };

  it("exposes the image's files read-only", () => {
    const n = node();
    const lines = n.once(volume, "cat /v/etc/nginx/nginx.conf; echo x >/v/x; mount | grep /v");
    expect(lines.join("\n")).toMatch(
      /worker_processes[^]*Read-only file system[^]*overlay on \/v type overlay \(ro/,
    );
    expect(n.messages("once")[0]).toBe('Pulling image "nginx:1.29"');
  });

  it("keeps the pod waiting if the image does not exist", () => {
    const n = node();
    const containers = [shell("ls /v", { volumeMounts: [{ name: "v", mountPath: "/v" }] })];
    const missing = { image: { reference: "nginx:nope", pullPolicy: "IfNotPresent" } };
    n.create("p", { volumes: [{ name: "v", ...missing }], containers });
    n.run(5);
    expect(n.pod("p").status.containerStatuses?.[0]?.state?.waiting?.reason).toMatch(
      /ErrImagePull|ImagePullBackOff/,
    );
    expect(n.running()).toEqual([]);
  });
});
