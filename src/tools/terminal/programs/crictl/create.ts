/** `crictl runp`, `create` and `start`. A running kubelet removes the pods and containers that they create. */
import { resolvePath } from "../../../../shared/text/path";
import { at, isRecord, listIn, recordsIn, textIn } from "../../../../shared/data/record";
import type { Task } from "../../../../machine/kernel/task";
import type { ContainerConfig, SandboxConfig } from "../../../../kubernetes/node/runtime/cri/types";
import { programs } from "../../../../machine/userland/programs";
import { Fatal, namedContainers, namedPods, type Call } from "./call";

/** The CRI `NamespaceMode` for the host namespace. */
const NODE = 2;

const countAt = (value: unknown, path: string): number => Math.max(0, Number(at(value, path)) || 0);
const textsAt = (value: unknown, path: string): readonly string[] => listIn(at(value, path)).map(String);

/** Reads a CRI message from a JSON or YAML file. */
function configAt({ io }: Call, path: string): object {
  const text = io.files.read(resolvePath(io.cwd, path));
  if (text === undefined) throw new Fatal(`config at ${path} not found`);
  const found = programs.get().yaml.read(text);
  if (!found.ok) throw new Fatal(found.error);
  if (!isRecord(found.value) || !isRecord(found.value["metadata"])) throw new Fatal("metadata is not set");
  return found.value;
}

function sandboxAt(call: Call, path: string): SandboxConfig {
  const config = configAt(call, path);
  const [name = "", namespace = "", uid] = ["name", "namespace", "uid"].map((key) =>
    textIn(at(config, "metadata"), key),
  );
  if (name === "" || namespace === "") throw new Fatal("name or namespace is not in metadata");
  const [labels, hostname, runtimeHandler] = [
    at(config, "labels"),
    textIn(config, "hostname"),
    call.flags.value("runtime"),
  ];
  const shares = (what: string): boolean =>
    at(config, `linux.security_context.namespace_options.${what}`) === NODE;
  const servers = textsAt(config, "dns_config.servers");
  return {
    podUid: uid || `${namespace}-${name}`,
    namespace,
    name,
    attempt: countAt(config, "metadata.attempt"),
    hostNetwork: shares("network"),
    hostPid: shares("pid"),
    dns: {
      servers:
        servers.length > 0
          ? servers
          : (call.io.files.read("/etc/resolv.conf")?.match(/(?<=^nameserver )\S+/gm) ?? []),
      searches: textsAt(config, "dns_config.searches"),
      ndots: 1,
    },
    labels: Object.fromEntries(
      Object.entries(isRecord(labels) ? labels : {}).map(([key, value]) => [key, String(value)]),
    ),
    ...(hostname !== "" && { hostname }),
    ...(runtimeHandler !== undefined && { runtimeHandler }),
  };
}

function containerAt(call: Call, path: string): ContainerConfig {
  const config = configAt(call, path);
  const [name, image] = [textIn(at(config, "metadata"), "name"), textIn(at(config, "image"), "image")];
  if (name === "") throw new Fatal("name is not in metadata");
  if (image === "") throw new Fatal("image field is not set in image");
  const workingDir = textIn(config, "working_dir");
  const memoryLimit = countAt(config, "linux.resources.memory_limit_in_bytes");
  return {
    name,
    image,
    attempt: countAt(config, "metadata.attempt"),
    command: textsAt(config, "command"),
    args: textsAt(config, "args"),
    env: recordsIn(at(config, "envs")).map((one) => ({
      name: textIn(one, "key"),
      value: textIn(one, "value"),
    })),
    resources: { cpuRequest: 0, cpuLimit: 0, memoryRequest: 0, memoryLimit },
    mounts: recordsIn(at(config, "mounts")).map((one) => ({
      containerPath: resolvePath("/", textIn(one, "container_path")),
      hostPath: resolvePath("/", textIn(one, "host_path")),
      readOnly: one["readonly"] === true,
    })),
    ...(workingDir !== "" && { workingDir }),
    privileged: at(config, "linux.security_context.privileged") === true,
    hash: "",
    stdin: at(config, "stdin") === true,
    tty: at(config, "tty") === true,
    gracePeriod: 0,
  };
}

export function* runPod(call: Call): Task {
  const [path, ...more] = call.flags.rest;
  if (path === undefined || more.length > 0) throw new Fatal("USAGE: crictl runp pod-config.[json|yaml]");
  const config = sandboxAt(call, path);
  const [known] = yield* call.callRuntime("ListPodSandbox", { podUids: [config.podUid] });
  const twin = known?.sandboxes.find(
    ({ config: { name, attempt } }) => name === config.name && attempt === config.attempt,
  );
  const name = [config.name, config.namespace, config.podUid, config.attempt].join("_");
  if (twin !== undefined)
    throw new Fatal(
      `run pod sandbox: rpc error: code = Unknown desc = failed to reserve sandbox name "${name}": ` +
        `name "${name}" is reserved for "${twin.id}"`,
    );
  call.io.out(`${yield* call.callRuntime("RunPodSandbox", { config })}\n`);
}

export function* create(call: Call): Task {
  const { io, flags, callRuntime } = call;
  const [id = "", path = "", podPath = ""] = flags.rest;
  if (flags.rest.length !== 3)
    throw new Fatal("USAGE: crictl create POD container-config.[json|yaml] pod-config.[json|yaml]");
  const config = containerAt(call, path);
  const { podUid } = sandboxAt(call, podPath);
  if (flags.has("with-pull")) yield* callRuntime("PullImage", { image: config.image, podUid });
  for (const { id: sandboxId } of yield* namedPods({ ...call, flags: { ...flags, rest: [id] } }))
    io.out(`${yield* callRuntime("CreateContainer", { sandboxId, config })}\n`);
}

export function* start(call: Call): Task {
  for (const [i, { container }] of (yield* namedContainers(call)).entries()) {
    yield* call.callRuntime("StartContainer", { containerId: container.id });
    call.io.out(`${call.flags.rest[i] ?? ""}\n`);
  }
}
