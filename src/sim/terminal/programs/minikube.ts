/** minikube, as tutorials begin with it: the cluster is there, and its commands do the same here by kubectl. */
import type { Task } from "../../kernel/task";
import { quoted } from "../completion";
import type { ShellIo, ShellProgram } from "../../userland/shell-io";
import { misused } from "../../userland/tools/inputs";

const THERE =
  "There is a cluster already, which is none of minikube's. What it would do, kubectl does here.\n";
/** The release that it is like. */
const VERSION = "v1.37.0";
/** The machine that stands for minikube's. */
const NODE = "kubectl get nodes -l '!node-role.kubernetes.io/control-plane' -o jsonpath=";
const ADDRESS = `${NODE}'{.items[0].status.addresses[0].address}'`;
const GITHUB = "https://raw.githubusercontent.com/kubernetes";
/** Where the dashboard is shown. */
const PROXY = 8001;
/** What addons are, by their addresses; "": every cluster here has it. */
const ADDONS: Readonly<Record<string, string>> = {
  "default-storageclass": "",
  "metrics-server":
    "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml",
  "storage-provisioner": "",
  dashboard: `${GITHUB}/dashboard/v2.7.0/aio/deploy/recommended.yaml`,
  ingress: `${GITHUB}/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml`,
};

const COMMANDS: Readonly<Record<string, ShellProgram>> = {
  start,
  *version(io) {
    yield* [];
    io.out(io.args.includes("--short") ? `${VERSION}\n` : `minikube version: ${VERSION}\n${THERE}`);
    return 0;
  },
  "update-context": (io) => io.runLine(CONTEXT),
  *node(io) {
    if (io.args[0] !== "list") return misused(io, "Here: minikube node list");
    const row = '{.metadata.name}{"\\t"}{.status.addresses[0].address}{"\\n"}';
    return yield* io.run(["kubectl", "get", "nodes", "-o", `jsonpath={range .items[*]}${row}{end}`]);
  },
  status: (io) => io.run(["kubectl", "get", "nodes"]),
  *ip(io) {
    io.out(`${yield* io.output(ADDRESS)}\n`);
    return 0;
  },
  kubectl: (io) => io.run(["kubectl", ...io.args.filter((arg, i) => i > 0 || arg !== "--")]),
  service,
  addons,
  *"docker-env"(io) {
    yield* [];
    const isUnset = io.args.some((arg) => /^(?:-u|--unset)$/.test(arg));
    io.out(isUnset ? "unset MINIKUBE_ACTIVE_DOCKERD;\n" : 'export MINIKUBE_ACTIVE_DOCKERD="minikube"\n');
    return 0;
  },
  *tunnel(io) {
    yield* [];
    io.out("Services of type LoadBalancer have addresses here without a tunnel: kubectl get services\n");
    return 0;
  },
  *dashboard(io) {
    const code = yield* addons({ ...io, args: ["enable", "dashboard"] });
    if (code !== 0) return code;
    const path = "/api/v1/namespaces/kubernetes-dashboard/services/https:kubernetes-dashboard:/proxy/";
    io.out(`http://127.0.0.1:${PROXY}${path}\n`);
    return yield* io.run(["kubectl", "proxy", `--port=${PROXY}`]);
  },
  *image(io) {
    if (io.args[0] === "load") return yield* io.run(["kind", "load", "docker-image", ...io.args.slice(1)]);
    return misused(io, "Here: minikube image load NAME");
  },
  *ssh(io) {
    return yield* io.run(["ssh", yield* io.output(ADDRESS), ...io.args.filter((arg) => arg !== "--")]);
  },
};

/** Flags that may stand before a command, and say which cluster is meant: there is one. */
const withoutProfile = (args: readonly string[]): readonly string[] =>
  args.filter(
    (arg, i) => !/^(?:-p|--profile)(?:=|$)/.test(arg) && !/^(?:-p|--profile)$/.test(args[i - 1] ?? ""),
  );

export function* minikube(io: ShellIo): Task<number> {
  const [verb = "", ...args] = withoutProfile(io.args);
  const command = Object.hasOwn(COMMANDS, verb) ? COMMANDS[verb] : undefined;
  if (command !== undefined) return yield* command({ ...io, args });
  io.out(`${THERE}Here: minikube ${Object.keys(COMMANDS).join(", ")}\n`);
  return verb === "" ? 0 : 1;
}

/** What tutorials name by minikube's names, `--cluster=minikube --user=minikube`, is there under these, too. */
const CONTEXT = [
  "kubectl config view --raw --minify --flatten > /tmp/minikube.yaml",
  "sed -i 's/\\(name\\|cluster\\|user\\|current-context\\): kubernetes.*/\\1: minikube/' /tmp/minikube.yaml",
  "KUBECONFIG=$HOME/.kube/config:/tmp/minikube.yaml kubectl config view --raw --flatten > /tmp/both.yaml",
  "mv /tmp/both.yaml $HOME/.kube/config",
  "rm /tmp/minikube.yaml",
  "kubectl config use-context minikube > /dev/null",
].join(" && ");

function* start(io: ShellIo): Task<number> {
  io.out(THERE);
  yield* io.output(CONTEXT);
  return yield* io.run(["kubectl", "get", "nodes"]);
}

/** `minikube service web --url`: where a Service is reached from outside. */
function* service(io: ShellIo): Task<number> {
  const words = io.args.filter((arg) => arg !== "--url");
  if (words.length === 0) return misused(io, "You must specify a service name");
  const ports = "{range .spec.ports[*]}{.nodePort}{' '}{end}".replaceAll("'", '"');
  const found = yield* io.output(`kubectl get service ${words.map(quoted).join(" ")} -o jsonpath='${ports}'`);
  const address = yield* io.output(ADDRESS);
  const open = found.split(" ").filter((port) => port !== "");
  if (open.length === 0) return misused(io, `service ${words[0]} has no node port`);
  for (const port of open) io.out(`http://${address}:${port}\n`);
  return 0;
}

/** Where an addon's Deployment is, by a part of its name. */
const DEPLOYMENTS = "kubectl get deployments -A -o name";

/** minikube's own way in is a port of its machine, beside the Service. */
function* openPorts(io: ShellIo): Task<void> {
  const node = yield* io.output(`${NODE}'{.items[0].metadata.name}'`);
  const ports = [80, 443].map((port) => ({ containerPort: port, hostPort: port }));
  const nodeSelector = { "kubernetes.io/hostname": node };
  const spec = { nodeSelector, containers: [{ name: "controller", ports }] };
  const patch = quoted(JSON.stringify({ spec: { template: { spec } } }));
  yield* io.output(`kubectl patch deployment ingress-nginx-controller -n ingress-nginx -p ${patch}`);
}

/** `minikube addons enable ingress` */
function* addons(io: ShellIo): Task<number> {
  const [verb = "", name = ""] = io.args;
  if (verb === "list") {
    const there = yield* io.output(DEPLOYMENTS);
    for (const [one, from] of Object.entries(ADDONS))
      io.out(`${one}: ${from === "" || there.includes(one) ? "enabled" : "disabled"}\n`);
    return 0;
  }
  const from = Object.hasOwn(ADDONS, name) ? ADDONS[name] : undefined;
  if (from === undefined || (verb !== "enable" && verb !== "disable"))
    return misused(io, `Here: addons list, enable, disable; ${Object.keys(ADDONS).join(", ")}`);
  const command = verb === "enable" ? "apply" : "delete --ignore-not-found";
  const code = from === "" ? 0 : yield* io.runLine(`kubectl ${command} -f ${from} > /dev/null`);
  if (code === 0 && verb === "enable" && name === "ingress") yield* openPorts(io);
  if (code === 0) io.out(`The '${name}' addon is ${verb}d\n`);
  return code;
}
