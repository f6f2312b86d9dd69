/** Node Problem Detector: reports its monitors' findings as Events and Node conditions. */
import { formatTime, klogLine, nodes, type Severity } from "../kit/api";
import { EventRecorder, type RestClient } from "../kit/client";
import { debian, behaviorWith, type Entry } from "../kit/entry";
import { MINUTE, SECOND, type Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import { behave, MIB, type Call } from "../kit/runtime";
import { monitorAt, type Condition, type Monitor } from "./monitor";

const KERNEL_MONITOR = "/config/kernel-monitor.json";
const HEARTBEAT = 5 * MINUTE;
const RESYNC = 10 * SECOND;
/** How long to wait for the Node object before starting without it. */
const API_TIMEOUT = 5 * MINUTE;

/** Each rule's reason, pattern and, for permanent problems, condition. */
const RULES: readonly (readonly [string, string, string?])[] = [
  ["OOMKilling", String.raw`Killed process \d+ (.+) total-vm:\d+kB, anon-rss:\d+kB, file-rss:\d+kB.*`],
  ["TaskHung", String.raw`task [\S ]+:\w+ blocked for more than \w+ seconds\.`],
  [
    "UnregisterNetDevice",
    String.raw`unregister_netdevice: waiting for \w+ to become free. Usage count = \d+`,
  ],
  ["KernelOops", "BUG: unable to handle kernel NULL pointer dereference at .*"],
  ["KernelOops", String.raw`divide error: 0000 \[#\d+\] SMP`],
  ["Ext4Error", "EXT4-fs error .*"],
  ["Ext4Warning", "EXT4-fs warning .*"],
  ["IOError", "Buffer I/O error .*"],
  ["MemoryReadError", "CE memory read error .*"],
  ["DockerHung", String.raw`task docker:\w+ blocked for more than \w+ seconds\.`, "KernelDeadlock"],
  ["FilesystemIsReadOnly", "Remounting filesystem read-only", "ReadonlyFilesystem"],
];

const DEFAULT_MONITOR = {
  plugin: "kmsg",
  logPath: "/dev/kmsg",
  lookback: "5m",
  source: "kernel-monitor",
  conditions: [
    { type: "KernelDeadlock", reason: "KernelHasNoDeadlock", message: "kernel has no deadlock" },
    { type: "ReadonlyFilesystem", reason: "FilesystemIsNotReadOnly", message: "Filesystem is not read-only" },
  ],
  rules: RULES.map(([reason, pattern, condition]) => ({
    type: condition === undefined ? "temporary" : "permanent",
    condition,
    reason,
    pattern,
  })),
};

const DOCKER = {
  plugin: "journald",
  pluginConfig: { source: "dockerd" },
  source: "docker-monitor",
  conditions: [
    {
      type: "CorruptDockerOverlay2",
      reason: "NoCorruptDockerOverlay2",
      message: "docker overlay2 is functioning properly",
    },
  ],
  // No machine here runs dockerd.
  rules: [],
};

const log = ({ err, process }: Call, level: Severity, where: string, line: string): void =>
  err(`${klogLine(process.wallTime, level, where, line)}\n`);

function* awaitNode(call: Call, client: RestClient, name: string): Task {
  log(call, "I", "k8s_exporter.go:54", "Waiting for kube-apiserver to be ready (timeout 5m0s)...");
  for (const end = call.process.now + API_TIMEOUT; call.process.now < end; yield 5 * SECOND) {
    const node = yield* client.get(nodes, undefined, name);
    if (node.ok) return;
    log(call, "E", "k8s_exporter.go:115", `Can't get node object: ${node.error.message}`);
  }
}

function* report(call: Call, client: RestClient, monitors: readonly Monitor[]): Task {
  const { process } = call;
  const name = call.variables.get("NODE_NAME") ?? call.context.host.name;
  yield* awaitNode(call, client, name);
  log(call, "I", "problem_detector.go:77", "Problem detector started");
  const conditions = new Map<string, Condition & { readonly lastTransitionTime: string }>();
  let due = 0;
  const set = (condition: Condition): void => {
    conditions.set(condition.type, { ...condition, lastTransitionTime: formatTime(process.wallTime) });
    due = 0;
  };
  for (const condition of monitors.flatMap((one) => one.conditions)) set(condition);
  const node = { apiVersion: "v1", kind: "Node", name, uid: name };
  const watched = monitors.map(({ source, look }) => ({
    look,
    events: new EventRecorder(client, source, name),
  }));
  for (; ; yield SECOND) {
    for (const { look, events } of watched)
      for (const { condition: type, reason, message } of look()) {
        if (type === undefined) events.event(node, "Warning", reason, message);
        const before = conditions.get(type ?? "");
        if (
          type === undefined ||
          before === undefined ||
          (before.status === "True" && before.reason === reason)
        )
          continue;
        set({ type, status: "True", reason, message });
        const told = `Node condition ${type} is now: True, reason: ${reason}, message: ${JSON.stringify(message)}`;
        events.event(node, "Warning", reason, told);
      }
    if (process.now < due || conditions.size === 0) continue;
    const lastHeartbeatTime = formatTime(process.wallTime);
    const body = {
      status: { conditions: Array.from(conditions.values(), (one) => ({ ...one, lastHeartbeatTime })) },
    };
    const written = yield* client.patch(nodes, undefined, name, {
      type: "strategic",
      body,
      subresource: "status",
    });
    if (!written.ok)
      log(call, "E", "manager.go:162", `failed to update node conditions: ${written.error.message}`);
    due = process.now + (written.ok ? HEARTBEAT : RESYNC);
  }
}

function* detector(call: Call): Task<number> {
  const fatal = (why: string): number => (log(call, "F", "log_monitor.go:70", why), 255);
  const flags = call.words
    .join(" ")
    .matchAll(/--(?:config\.system-log-monitor|system-log-monitors|kernel-monitor)[= ](\S+)/g);
  const monitors: Monitor[] = [];
  for (const path of Array.from(flags, ([, list = ""]) => list.split(",")).flat()) {
    const monitor = monitorAt(call, path);
    if (!monitor.ok) return fatal(monitor.error);
    if (typeof monitor.value === "string")
      log(call, "E", "problem_detector.go:56", `Failed to start problem daemon ${path}: ${monitor.value}`);
    else {
      log(call, "I", "log_monitor.go:111", `Start log monitor ${path}`);
      monitors.push(monitor.value);
    }
  }
  const others = call.words.filter((word) =>
    /^--(?:config\.(?:custom-plugin|system-stats)|custom-plugin)-monitor/.test(word),
  );
  for (const flag of others) call.err(`${flag}: not modelled here: it follows logs alone\n`);
  if (monitors.length + others.length === 0) return fatal("no problem daemon is successfully setup");
  const client = podClient(call, "node-problem-detector");
  if (client === undefined)
    call.err("it has no token, and tells the API nothing: give its pod a ServiceAccount\n");
  else call.process.spawn("report", report(call, client, monitors));
  return yield* behave(behaviorWith({ memoryBytes: 12 * MIB }), call);
}

export const IMAGES: readonly Entry[] = [
  {
    names: ["registry.k8s.io", "k8s.gcr.io"]
      .flatMap((host) => [
        `${host}/node-problem-detector`,
        `${host}/node-problem-detector/node-problem-detector`,
      ])
      .join(" "),
    callsApi: true,
    tags: "*",
    base: [debian],
    size: 28 * MIB,
    tools: "debian",
    entrypoint: ["/node-problem-detector", `--config.system-log-monitor=${KERNEL_MONITOR}`],
    files: {
      [KERNEL_MONITOR]: `${JSON.stringify(DEFAULT_MONITOR, undefined, 2)}\n`,
      "/config/docker-monitor.json": `${JSON.stringify(DOCKER, undefined, 2)}\n`,
    },
    programs: { "node-problem-detector": detector },
  },
];
