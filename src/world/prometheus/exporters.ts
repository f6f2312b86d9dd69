/** node-exporter, kube-state-metrics and the config reloader. */
import { plain } from "../kit/responses";
import { deployments, milliValue, nodes, pods, type ApiObject } from "../kit/api";
import { follow } from "../kit/custom-kinds";
import { SECOND, type Task } from "../kit/kernel";
import { podClient } from "../kit/pod-client";
import {
  expectedPorts,
  EXPOSITION,
  family,
  namesOf,
  type ProgramResponse,
  type Executable,
  type Row,
} from "../kit/runtime";
import { at, recordsIn } from "../kit/shared";
import { fetchUrl, parseUrl } from "../kit/shell";
import { standIn } from "../kit/stand-in";
import { labelName, labelsIn, wordAt } from "./config";
import { unixOf } from "./notation";
import { repeat } from "./prometheus";
import { flagsOf, NOT_FOUND, page, portOf, serve, tag } from "./serving";

const exposed = (body: string): ProgramResponse => ({ status: 200, headers: EXPOSITION, body });
const front = (title: string): ProgramResponse => page(title, { Metrics: "/metrics" }, [tag("h1", title)]);

export const nodeExporter: Executable = (call) => {
  const { process } = call;
  const { host } = process;
  const [address = ""] = flagsOf(call, "web.listen-address");
  const port = portOf(address, 9100);
  // A sidecar proxy may bind the same port on the pod IP, but a simulated port has only one listener.
  const isBehind =
    /^(?:127\.|localhost:)/.test(address) && expectedPorts(call.context.container)?.includes(port) === false;
  let idle = 0;
  return serve(call, { ports: isBehind ? [] : [port], addresses: [address] }, 12, ({ path }) => {
    if (path !== (flagsOf(call, "web.telemetry-path")[0] ?? "/metrics")) return front("Node Exporter");
    const cores = Math.ceil(host.cpuMilli / 1000);
    const busy = host.cpuTime / cores;
    idle = Math.max(idle, process.now - host.bootedAt - busy);
    // The simulation does not track CPU time per core or mode.
    const times = Array.from({ length: cores }, (_, cpu) =>
      Object.entries({ idle, user: busy }).map(([mode, time]): Row => [
        { cpu: `${cpu}`, mode },
        Math.floor(time / 10_000) / 100,
      ]),
    );
    const used = [...host.processes.values()].reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
    const free = Math.max(0, host.memoryBytes - used);
    const memory = { Buffers: 0, Cached: 0, MemAvailable: free, MemFree: free, MemTotal: host.memoryBytes };
    const families = [
      family("node_boot_time_seconds", "When the machine has started.", Math.floor(unixOf(host.bootedAt))),
      family("node_cpu_seconds_total", "Time of each processor, by mode.", times.flat()),
      ...Object.entries(memory).map(([name, bytes]) =>
        family(`node_memory_${name}_bytes`, `${name} of the machine.`, bytes),
      ),
      family("node_time_seconds", "The machine's clock.", unixOf(process.now)),
    ];
    return exposed(families.join(""));
  });
};

/** One object's series, keyed by metric name without the `kube_KIND_` prefix. */
type MetricValues = Readonly<Record<string, readonly Row[] | number>>;

const count = (object: unknown, path: string): number => Number(at(object, path) ?? 0);
const oneOf = (label: string, all: string, value: string, more = {}): readonly Row[] =>
  all.split(" ").map((one) => [{ ...more, [label]: one }, Number(one === value)]);
const conditionsOf = (object: ApiObject): readonly Row[] =>
  recordsIn(at(object, "status.conditions")).flatMap((one) =>
    oneOf("status", "true false unknown", wordAt(one, "status").toLowerCase(), {
      condition: wordAt(one, "type"),
    }),
  );
const amountsOf = (amounts: unknown, more = {}): readonly Row[] =>
  Object.entries(labelsIn(amounts)).map(([name, amount]) => {
    const unit = name === "cpu" ? "core" : /memory|storage|hugepages/.test(name) ? "byte" : "integer";
    return [{ ...more, resource: labelName(name), unit }, milliValue(amount) / 1000];
  });

function ofPod(pod: ApiObject): MetricValues {
  const [node, statuses] = [wordAt(pod, "spec.nodeName"), recordsIn(at(pod, "status.containerStatuses"))];
  const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true);
  const ready = recordsIn(at(pod, "status.conditions")).find(({ type }) => type === "Ready");
  const each = (value: (status: unknown) => number): readonly Row[] =>
    statuses.map((one) => [{ container: wordAt(one, "name") }, value(one)]);
  const reasons = (path: string): readonly Row[] =>
    statuses.flatMap((one): Row[] =>
      at(one, path) ? [[{ container: wordAt(one, "name"), reason: wordAt(one, `${path}.reason`) }, 1]] : [],
    );
  const resources = (kind: string): readonly Row[] =>
    recordsIn(at(pod, "spec.containers")).flatMap((one) =>
      amountsOf(at(one, `resources.${kind}`), { container: wordAt(one, "name"), node }),
    );
  const places = { host_ip: at(pod, "status.hostIP"), pod_ip: at(pod, "status.podIP"), node };
  return {
    info: [[labelsIn({ ...places, created_by_kind: owner?.kind, created_by_name: owner?.name }), 1]],
    status_phase: oneOf("phase", "Pending Succeeded Failed Unknown Running", wordAt(pod, "status.phase")),
    status_ready: ready
      ? oneOf("condition", "true false unknown", wordAt(ready, "status").toLowerCase())
      : [],
    container_status_ready: each((one) => count(one, "ready")),
    container_status_running: each((one) => Number(at(one, "state.running") !== undefined)),
    container_status_restarts_total: each((one) => count(one, "restartCount")),
    container_status_waiting_reason: reasons("state.waiting"),
    container_status_last_terminated_reason: reasons("lastState.terminated"),
    container_resource_requests: resources("requests"),
    container_resource_limits: resources("limits"),
  };
}

const ofDeployment = (deployment: ApiObject): MetricValues => ({
  spec_replicas: count(deployment, "spec.replicas"),
  status_replicas: count(deployment, "status.replicas"),
  ...Object.fromEntries(
    ["ready", "available", "unavailable", "updated"].map((how) => [
      `status_replicas_${how}`,
      count(deployment, `status.${how}Replicas`),
    ]),
  ),
  status_condition: conditionsOf(deployment),
});

const ofNode = (node: ApiObject): MetricValues => ({
  info: [[{ kubelet_version: wordAt(node, "status.nodeInfo.kubeletVersion") }, 1]],
  spec_unschedulable: count(node, "spec.unschedulable"),
  status_condition: conditionsOf(node),
  status_capacity: amountsOf(at(node, "status.capacity")),
  status_allocatable: amountsOf(at(node, "status.allocatable")),
});

function familiesOf(
  kind: string,
  objects: readonly ApiObject[],
  tell: (object: ApiObject) => MetricValues,
): string {
  const families = new Map<string, Row[]>();
  for (const object of objects) {
    const { namespace, name = "", uid = "" } = object.metadata;
    const whose = { ...(namespace && { namespace }), [kind]: name, ...(kind === "pod" && { uid }) };
    for (const [what, rows] of Object.entries(tell(object))) {
      const all = families.get(what) ?? [];
      families.set(what, all);
      if (typeof rows === "number") all.push([whose, rows]);
      else all.push(...rows.map(([labels, value]): Row => [{ ...whose, ...labels }, value]));
    }
  }
  return [...families]
    .map(([what, rows]) => family(`kube_${kind}_${what}`, `What the API says of each ${kind}.`, rows))
    .join("");
}

export const stateMetrics: Executable = function* (call) {
  const client = podClient(call, "kube-state-metrics");
  if (client === undefined) return (call.err("Failed to create client: the pod has no token\n"), 1);
  const kinds = [
    ["deployment", follow(client, deployments), ofDeployment],
    ["node", follow(client, nodes), ofNode],
    ["pod", follow(client, pods), ofPod],
  ] as const;
  let text: string | undefined;
  const changed = (): void => (text = undefined);
  for (const [, informer] of kinds)
    informer.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed });
  const ports = [portOf(flagsOf(call, "port")[0], 8080), portOf(flagsOf(call, "telemetry-port")[0], 8081)];
  const addresses = ["host", "telemetry-host"].map(
    (name, i) => `${flagsOf(call, name)[0] ?? ""}:${ports[i]}`,
  );
  return yield* serve(call, { ports, addresses }, 16, ({ path, port }) => {
    if (/^\/(?:healthz|livez|readyz)$/.test(path)) return plain("OK");
    if (path !== "/metrics") return front("kube-state-metrics");
    if (port !== ports[0])
      return exposed(
        family("process_resident_memory_bytes", "Memory that it uses.", call.process.memoryBytes),
      );
    return exposed(
      (text ??= kinds.map(([kind, informer, tell]) => familiesOf(kind, informer.list(), tell)).join("")),
    );
  });
};

/** prometheus-config-reloader: posts to the reload URL when files in the watched directories change. */
export const reloader: Executable = (call) => {
  const { files, process } = call;
  // As an init container, it only generates a file, which is not modeled.
  if (/^0s?$/.test(flagsOf(call, "watch-interval")[0] ?? "")) return standIn(call);
  const url = parseUrl(flagsOf(call, "reload-url")[0] ?? "");
  const read = (): string =>
    flagsOf(call, "watched-dir")
      .flatMap((folder) => (files.list(folder) ?? []).map((name) => name + files.read(`${folder}/${name}`)))
      .join("\n");
  let told = read();
  function* look(): Task {
    const now = read();
    if (now === told || url === undefined) return;
    const answer = yield* fetchUrl(
      process,
      { url, method: "POST" },
      { names: namesOf(call), timeout: 4 * SECOND },
    );
    if (answer.ok) told = now;
    call.err(
      answer.ok && answer.status === 200
        ? 'level=info msg="Reload triggered"\n'
        : 'level=error msg="Failed to trigger reload"\n',
    );
  }
  repeat(process, 5 * SECOND, 5 * SECOND, () => (process.spawn("look", look()), true));
  const addresses = flagsOf(call, "listen-address");
  const ports = addresses.map((address) => portOf(address, 8080));
  return serve(call, { ports, addresses }, 8, ({ path }) =>
    path === "/healthz" || path === "/metrics" ? plain("") : NOT_FOUND,
  );
};
