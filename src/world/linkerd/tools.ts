/** The linkerd CLI: installs the mesh and reports its status. */
import type { Task } from "../kit/kernel";
import { manifest, readObjects, readyIn } from "../kit/manifests";
import { at, goFlags, isRecord, recordsIn, textIn } from "../kit/shared";
import { reportToolError, programs, type ShellIo, type Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `admin-port= api-addr= as-group= as= cli-version-override= client close-wait-timeout= cluster-domain=
  cni-namespace= context= control-plane-tracing control-plane-tracing-namespace= control-plane-version= control-port=
  controller-gid= controller-log-level= controller-replicas= controller-uid= crds default-inbound-policy=
  disable-h2-upgrade disable-heartbeat disable-identity enable-debug-sidecar enable-endpoint-slices
  enable-external-profiles expected-version= ha identity-clock-skew-allowance= identity-external-ca
  identity-external-issuer identity-issuance-lifetime= identity-issuer-certificate-file= identity-issuer-key-file=
  identity-trust-anchors-file= identity-trust-domain= ignore-cluster image-pull-policy= inbound-port= ingress
  init-image-version= init-image= kubeconfig= linkerd-cni-enabled linkerd-namespace,L= manual namespace,n=
  native-sidecar opaque-ports= outbound-port= output,o= pre proxy proxy-cpu-limit= proxy-cpu-request= proxy-cpu=
  proxy-gid= proxy-image= proxy-log-level= proxy-memory-limit= proxy-memory-request= proxy-memory= proxy-uid=
  proxy-version,v= registry= require-identity-on-inbound-ports= set-file= set-string= set= short skip-checks
  skip-inbound-ports= skip-outbound-ports= values,f= verbose viz-namespace= wait-before-exit-seconds= wait=`;

const LINKERD = "edge-25.12.1";
/** A check's description, and a shell command that succeeds if the check passes. */
type Look = readonly [words: string, line: string];

const REACHES: readonly [string, readonly Look[]] = [
  "kubernetes-api",
  [
    ["can initialize the client", "kubectl config current-context"],
    ["can query the Kubernetes API", "kubectl get --raw /version"],
  ],
];
const BEFORE: readonly (readonly [string, readonly Look[]])[] = [
  REACHES,
  [
    "pre-kubernetes-setup",
    [
      ["control plane namespace does not already exist", "! kubectl get namespace linkerd"],
      ...["Namespaces", "ClusterRoles", "ClusterRoleBindings", "CustomResourceDefinitions"].map(
        (kind): Look => [
          kind === "Namespaces" ? "can create non-namespaced resources" : `can create ${kind}`,
          `kubectl auth can-i create ${kind.toLowerCase()}`,
        ],
      ),
    ],
  ],
];
const AFTER: readonly (readonly [string, readonly Look[]])[] = [
  REACHES,
  [
    "linkerd-existence",
    [
      ["'linkerd-config' config map exists", "kubectl get configmap linkerd-config -n linkerd"],
      ["control plane pods are ready", readyIn("linkerd")],
    ],
  ],
  [
    "linkerd-config",
    [
      ["control plane CustomResourceDefinitions exist", "kubectl get crd servers.policy.linkerd.io"],
      [
        "control plane MutatingWebhookConfigurations exist",
        "kubectl get mutatingwebhookconfiguration linkerd-proxy-injector-webhook-config",
      ],
    ],
  ],
];
const VIZ: readonly [string, readonly Look[]] = [
  "linkerd-viz",
  [
    ["linkerd-viz Namespace exists", "kubectl get namespace linkerd-viz"],
    ["viz extension pods are running", readyIn("linkerd-viz")],
  ],
];

/** Runs the checks, stopping at the first failure. */
function* check(io: ShellIo, all: readonly (readonly [string, readonly Look[]])[]): Task<number> {
  for (const [name, looks] of all) {
    io.out(`${name}\n${"-".repeat(name.length)}\n`);
    for (const [words, line] of looks) {
      const isSo = (yield* io.runLine(`{ ${line}; } > /dev/null 2>&1`)) === 0;
      io.out(`${isSo ? "√" : "×"} ${words}\n`);
      if (isSo) continue;
      io.out("\nStatus check results are ×\n");
      return 1;
    }
    io.out("\n");
  }
  io.out("Status check results are √\n");
  return 0;
}

/** Annotates a manifest's pods for proxy injection. */
function marked(object: Readonly<Record<string, unknown>>, io: ShellIo): Readonly<Record<string, unknown>> {
  const items = object["items"];
  if (Array.isArray(items)) return { ...object, items: recordsIn(items).map((one) => marked(one, io)) };
  const kind = textIn(object, "kind").toLowerCase();
  const name = textIn(object["metadata"], "name");
  const spec = object["spec"];
  const template = at(spec, "template");
  if (!isRecord(spec) || !isRecord(template)) {
    io.err(`${kind} "${name}" skipped\n`);
    return object;
  }
  const metadata = isRecord(template["metadata"]) ? template["metadata"] : {};
  const annotations = {
    ...(isRecord(metadata["annotations"]) ? metadata["annotations"] : {}),
    "linkerd.io/inject": "enabled",
  };
  io.err(`${kind} "${name}" injected\n`);
  return { ...object, spec: { ...spec, template: { ...template, metadata: { ...metadata, annotations } } } };
}

function* inject(io: ShellIo, file: string): Task<number> {
  const objects = yield* readObjects(io, file);
  if (objects === undefined) return 1;
  for (const one of objects) io.out(`${programs.get().yaml.write(marked(one, io))}---\n`);
  io.err("\n");
  return 0;
}

export function* linkerd(io: ShellIo): Task<number> {
  const { has, value, rest } = goFlags(io.args, FLAGS);
  const [verb = "", more = ""] = rest;
  const space = value("namespace") ?? "default";
  if (verb === "version") {
    const isThere = (yield* io.output("kubectl get configmap linkerd-config -n linkerd 2>/dev/null")) !== "";
    io.out(`Client version: ${LINKERD}\nServer version: ${isThere ? LINKERD : "unavailable"}\n`);
    return 0;
  }
  if (verb === "install")
    return yield* manifest(io, `run.linkerd.io/${has("crds") ? "crds" : "control-plane"}.yaml`);
  if (verb === "viz" && more === "install") return yield* manifest(io, "run.linkerd.io/viz.yaml");
  if (verb === "viz" && more === "check") return yield* check(io, [VIZ]);
  if (verb === "inject") return yield* inject(io, more || "-");
  if (verb !== "check")
    return reportToolError(io, "Here: linkerd check, install, inject, viz install, version");
  if (has("pre")) return yield* check(io, BEFORE);
  if (!has("proxy")) {
    const hasViz = (yield* io.output("kubectl get namespace linkerd-viz 2>/dev/null")) !== "";
    return yield* check(io, hasViz ? [...AFTER, VIZ] : AFTER);
  }
  const where = `-n ${space.replaceAll(/[^\w-]/g, "")}`;
  const pods = `kubectl get pods ${where} -o jsonpath='{.items[*].spec.containers[*].name}'`;
  const proxies: Look = [
    "data plane proxies are ready",
    `${readyIn(space)} && ${pods} | grep -q linkerd-proxy`,
  ];
  return yield* check(io, [
    ...AFTER,
    ["linkerd-data-plane", [["data plane namespace exists", `kubectl get ns ${space}`], proxies]],
  ]);
}

export const TOOLS: Readonly<Record<string, Tool>> = { linkerd: { run: linkerd } };
