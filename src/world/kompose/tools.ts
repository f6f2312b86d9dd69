/** `kompose convert`: generates manifests from a Compose file. */
import { mountsOf, pairsOf, portsOf, portTexts, readCompose, wordsOf } from "../docker/compose-file";
import type { Task } from "../kit/kernel";
import { binaryAtGitHub, type Release } from "../kit/releases";
import { at, compareText, resolvePath, textIn, tryGoFlags, type GoFlags } from "../kit/shared";
import { programs, type ShellIo, type Tool } from "../kit/shell";

const FLAGS = `file,f= out,o= json,j stdout chart,c controller= replicas= provider= deployment,d daemon-set
  replication-controller`;

const TYPES = ["ClusterIP", "NodePort", "LoadBalancer"];
/** Services with these restart policies become bare pods. */
const RESTARTS: ReadonlyMap<unknown, string> = new Map([
  ["no", "Never"],
  ["on-failure", "OnFailure"],
]);

/** Supported workload kinds. `replicationController` is still accepted, but generates nothing. */
const CONTROLLERS = ["Deployment", "DaemonSet", "StatefulSet"];
/** Deprecated flags. */
const DEPRECATED = ["deployment", "daemon-set", "replication-controller"];

/** Flags that apply to all services. */
interface ConvertOptions {
  readonly controller: string | undefined;
  readonly replicas: number | undefined;
}

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly labels: object; readonly name: string };
  readonly spec: object;
}

const some = <T>(items: readonly T[]): readonly T[] | undefined => (items.length === 0 ? undefined : items);
const nameOf = (text: string): string => text.toLowerCase().replaceAll(/[._]/g, "-");
const labelsOf = (name: string): object => ({ "io.kompose.service": name });

const manifest = (kind: string, name: string, spec: object): Manifest => ({
  apiVersion: CONTROLLERS.includes(kind) ? "apps/v1" : "v1",
  kind,
  metadata: { labels: labelsOf(name), name },
  spec,
});

function manifestsOf(name: string, service: unknown, wishes: ConvertOptions): readonly Manifest[] {
  const labels = new Map(pairsOf(at(service, "labels")));
  const usual = at(service, "deploy.mode") === "global" ? "daemonset" : "deployment";
  const controller = labels.get("kompose.controller.type")?.toLowerCase() ?? wishes.controller ?? usual;
  const kind = CONTROLLERS.find((one) => one.toLowerCase() === controller);
  const isStateful = wishes.controller === "statefulset";
  const ports = portTexts(service).flatMap(portsOf);
  const mounts = mountsOf(service).map(({ source, target }, i) => ({
    mountPath: target,
    name: /^\w/.test(source) ? nameOf(source) : `${name}-claim${i}`,
  }));
  const container = {
    args: some(wordsOf(at(service, "command"))),
    command: some(wordsOf(at(service, "entrypoint"))),
    env: some(pairsOf(at(service, "environment")).map(([key, value = ""]) => ({ name: key, value }))),
    image: textIn(service, "image") || name,
    name: nameOf(textIn(service, "container_name") || name),
    ports: some(ports.map(({ target, protocol }) => ({ containerPort: target, protocol }))),
    volumeMounts: some(mounts),
  };
  const restartPolicy = RESTARTS.get(at(service, "restart")) ?? "Always";
  const volumes = some(
    mounts.map((one) => ({ name: one.name, persistentVolumeClaim: { claimName: one.name } })),
  );
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "100Mi" } } };
  const pod = { containers: [container], restartPolicy, volumes: isStateful ? undefined : volumes };
  const claims = mounts.map((one) => manifest("PersistentVolumeClaim", one.name, claim));
  const workload = {
    replicas: kind === "DaemonSet" ? undefined : (wishes.replicas ?? at(service, "deploy.replicas") ?? 1),
    selector: { matchLabels: labelsOf(name) },
    serviceName: kind === "StatefulSet" ? name : undefined,
    strategy: kind === "Deployment" ? volumes && { type: "Recreate" } : undefined,
    template: { metadata: { labels: labelsOf(name) }, spec: pod },
    volumeClaimTemplates: isStateful
      ? some(claims.map(({ metadata, spec }) => ({ metadata, spec })))
      : undefined,
  };
  const asked = isStateful ? "headless" : labels.get("kompose.service.type")?.toLowerCase();
  const clusterIP = asked === "headless" ? "None" : undefined;
  const type = TYPES.find((one) => one.toLowerCase() === asked);
  const doors = ports.map(({ target, outer: port = target, protocol }) => ({
    name: String(port),
    port,
    protocol: protocol === "TCP" ? undefined : protocol,
    targetPort: target,
  }));
  if (doors.length === 0 && clusterIP !== undefined)
    doors.push({ name: "headless", port: 55_555, protocol: undefined, targetPort: 0 });
  const door = { clusterIP, ports: doors, selector: labelsOf(name), type };
  const workloads = kind === undefined ? [] : [manifest(kind, name, workload)];
  return [
    ...(doors.length === 0
      ? []
      : [manifest("Service", type === "LoadBalancer" ? `${name}-tcp` : name, door)]),
    ...(restartPolicy !== "Always" && wishes.controller === undefined
      ? [manifest("Pod", name, pod)]
      : workloads),
    ...(isStateful ? [] : claims),
  ];
}

/** Parses the flags, or returns an error message. */
function wishesOf(io: ShellIo, given: GoFlags): ConvertOptions | string {
  const old = DEPRECATED.filter(given.has);
  for (const name of old) io.err(`Flag --${name} has been deprecated, use --controller\n`);
  const provider = given.value("provider")?.toLowerCase() ?? "kubernetes";
  if (provider === "openshift")
    return "Kubarium has no OpenShift, and its kompose writes for Kubernetes alone: leave out --provider";
  if (provider !== "kubernetes")
    return `${provider} is an unsupported provider. Supported providers are: 'kubernetes', 'openshift'.`;
  if (given.has("chart") && given.has("stdout"))
    return "Error: chart cannot be generated when --stdout is specified";
  const count = given.value("replicas");
  if (count !== undefined && !/^\d{1,9}$/.test(count))
    return /^-\d+$/.test(count)
      ? "Error: --replicas cannot be negative"
      : `invalid argument "${count}" for "--replicas" flag`;
  const controller = given.value("controller")?.toLowerCase() ?? old[0]?.replace("-", "");
  if (controller !== undefined && !CONTROLLERS.some((one) => one.toLowerCase() === controller))
    io.err(
      `Kubarium: kompose makes no workloads for ${controller}; it does for ${CONTROLLERS.join(", ").toLowerCase()}\n`,
    );
  return { controller, replicas: count === undefined ? undefined : Number(count) };
}

/** Writes a chart's non-template files. */
function writeChart(io: ShellIo, name: string): void {
  const folder = resolvePath(io.cwd, name);
  io.files.write(`${folder}/README.md`, "This chart was created by Kompose\n");
  io.files.write(
    `${folder}/Chart.yaml`,
    `name: ${name}\ndescription: A generated Helm Chart for ${name} from Skippbox Kompose\nversion: 0.0.1\n` +
      `apiVersion: v2\nkeywords:\n  - ${name}\nsources:\nhome:\n`,
  );
  io.err(`INFO chart created in "${name}/"\n`);
}

/** @param first the Compose file that the chart is named after */
function write(io: ShellIo, given: GoFlags, all: readonly Manifest[], first: string): void {
  const { yaml } = programs.get();
  const textOf = (one: Manifest): string => {
    const json = JSON.stringify(one, undefined, 2);
    return given.has("json") ? `${json}\n` : yaml.write(JSON.parse(json));
  };
  const chart = given.has("chart") ? (given.value("out") ?? first.replace(/\.[^./]*$/, "")) : undefined;
  const out = chart === undefined ? (given.value("out") ?? ".") : `${chart}/templates/`;
  const together = all.map((one) => `---\n${textOf(one)}`).join("");
  if (given.has("stdout")) io.out(together);
  else if (!out.endsWith("/") && !io.files.isFolder(resolvePath(io.cwd, out)))
    io.files.write(resolvePath(io.cwd, out), together);
  else
    for (const one of all) {
      const file = `${one.metadata.name}-${one.kind.toLowerCase()}.${given.has("json") ? "json" : "yaml"}`;
      io.files.write(resolvePath(io.cwd, `${out}/${file}`), textOf(one));
      io.err(`INFO Kubernetes file "${out === "." ? "" : out.replace(/\/?$/, "/")}${file}" created\n`);
    }
  if (chart !== undefined) writeChart(io, chart);
}

export function* kompose(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS);
  const fatal = (why: string): number => {
    io.err(`FATA ${why}\n`);
    return 1;
  };
  if (given.rest[0] === "version") {
    io.out("1.37.0\n");
    return 0;
  }
  if (given.problem !== undefined) io.err(`Error: ${given.problem}\n`);
  if (given.problem !== undefined || given.rest[0] !== "convert")
    return fatal(
      "Here: kompose convert, with --file, --out, --json, --stdout, --chart, --controller and --replicas; " +
        "kompose version",
    );
  const wishes = wishesOf(io, given);
  if (typeof wishes === "string") return fatal(wishes);
  const file = readCompose(io, given.all("file"));
  if (file === undefined) return fatal("No compose file found");
  if (typeof file === "string")
    return fatal(file.startsWith("open ") ? file : `Unable to load files: ${file}`);
  const all = Array.from(file.services, ([name, one]) => [nameOf(name), one] as const)
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([name, one]) => manifestsOf(name, one, wishes));
  all.sort((a, b) => Number(b.kind === "Service") - Number(a.kind === "Service"));
  write(io, given, all, file.first);
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = { kompose: { run: kompose } };

export const RELEASES: readonly Release[] = [binaryAtGitHub("kompose")];
