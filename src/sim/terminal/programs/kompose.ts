/** kompose convert: manifests for the services of a compose file. */
import { compareText } from "../../../shared/compare";
import { resolvePath } from "../../../shared/path";
import { at, isRecord, listIn, textIn } from "../../../shared/record";
import type { Task } from "../../kernel/task";
import { programs } from "../../userland/programs";
import type { ShellIo } from "../../userland/shell-io";
import { goOptions } from "../../userland/tools/options";

const FILES = ["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"];
const TYPES = ["ClusterIP", "NodePort", "LoadBalancer"];
/** Containers that are not always started anew are pods of their own. */
const RESTARTS: ReadonlyMap<unknown, string> = new Map([
  ["no", "Never"],
  ["on-failure", "OnFailure"],
]);

interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly labels: object; readonly name: string };
  readonly spec: object;
}

const plain = (value: unknown): string =>
  typeof value === "string" ? value : (JSON.stringify(value ?? undefined) ?? "");
const some = <T>(items: readonly T[]): readonly T[] | undefined => (items.length === 0 ? undefined : items);
const nameOf = (text: string): string => text.toLowerCase().replaceAll(/[._]/g, "-");
const labelsOf = (name: string): object => ({ "io.kompose.service": name });

const manifest = (kind: string, name: string, spec: object): Manifest => ({
  apiVersion: kind === "Deployment" ? "apps/v1" : "v1",
  kind,
  metadata: { labels: labelsOf(name), name },
  spec,
});

/** Compose takes `NAME=VALUE` in a list as well as a map. */
const pairsOf = (given: unknown): readonly (readonly [string, string])[] =>
  isRecord(given)
    ? Object.entries(given).map(([key, value]) => [key, plain(value)])
    : listIn(given)
        .map(plain)
        .map((one) => [one.replace(/=.*$/s, ""), one.replace(/^[^=]*=?/, "")]);

const wordsOf = (given: unknown): readonly string[] =>
  typeof given === "string"
    ? Array.from(given.matchAll(/"([^"]*)"|'([^']*)'|\S+/g), ([word, a, b]) => a ?? b ?? word)
    : listIn(given).map(plain);

const portTexts = (service: unknown): readonly string[] =>
  [...listIn(at(service, "ports")), ...listIn(at(service, "expose"))].map((one) =>
    isRecord(one) ? `${plain(one["published"])}:${plain(one["target"])}` : plain(one),
  );

/** `8080:80/tcp`, `80`, `8000-8001:80-81`; none if the text names no ports. */
function portsOf(text: string): readonly { port: number; target: number; protocol: string }[] {
  const [, outer, first, last = first, protocol = "tcp"] =
    /(?:^|:)(?:(\d+)(?:-\d+)?:)?(\d+)(?:-(\d+))?(?:\/(\w+))?$/.exec(text) ?? [];
  const length = Number(last) <= 65_535 ? Number(last) - Number(first) + 1 : 0;
  return Array.from({ length }, (_, i) => ({
    port: Number(outer ?? first) + i,
    target: Number(first) + i,
    protocol: protocol.toUpperCase(),
  }));
}

function manifestsOf(name: string, service: unknown): readonly Manifest[] {
  const ports = portTexts(service).flatMap(portsOf);
  const mounts = listIn(at(service, "volumes")).map((one, i) => {
    const parts = isRecord(one) ? [textIn(one, "source"), textIn(one, "target")] : plain(one).split(":");
    const [source = "", mountPath = source] = parts;
    return { mountPath, name: /^\w/.test(source) ? nameOf(source) : `${name}-claim${i}` };
  });
  const container = {
    args: some(wordsOf(at(service, "command"))),
    command: some(wordsOf(at(service, "entrypoint"))),
    env: some(pairsOf(at(service, "environment")).map(([key, value]) => ({ name: key, value }))),
    image: textIn(service, "image") || name,
    name: nameOf(textIn(service, "container_name") || name),
    ports: some(ports.map(({ target, protocol }) => ({ containerPort: target, protocol }))),
    volumeMounts: some(mounts),
  };
  const restartPolicy = RESTARTS.get(at(service, "restart")) ?? "Always";
  const volumes = some(
    mounts.map((one) => ({ name: one.name, persistentVolumeClaim: { claimName: one.name } })),
  );
  const pod = { containers: [container], restartPolicy, volumes };
  const workload = {
    replicas: at(service, "deploy.replicas") ?? 1,
    selector: { matchLabels: labelsOf(name) },
    strategy: volumes && { type: "Recreate" },
    template: { metadata: { labels: labelsOf(name) }, spec: pod },
  };
  const asked = new Map(pairsOf(at(service, "labels"))).get("kompose.service.type")?.toLowerCase();
  const type = TYPES.find((one) => one.toLowerCase() === asked);
  const doors = ports.map(({ port, target, protocol }) => ({
    name: String(port),
    port,
    protocol: protocol === "TCP" ? undefined : protocol,
    targetPort: target,
  }));
  const door = { ports: doors, selector: labelsOf(name), type };
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "100Mi" } } };
  return [
    ...(doors.length === 0
      ? []
      : [manifest("Service", type === "LoadBalancer" ? `${name}-tcp` : name, door)]),
    restartPolicy === "Always" ? manifest("Deployment", name, workload) : manifest("Pod", name, pod),
    ...mounts.map((one) => manifest("PersistentVolumeClaim", one.name, claim)),
  ];
}

export function* kompose(io: ShellIo): Task<number> {
  yield* [];
  const given = goOptions(io.args, {
    flags: "js",
    values: "fo",
    long: { file: "f", out: "o", json: "j", stdout: "s" },
  });
  const fatal = (why: string): number => {
    io.err(`FATA ${why}\n`);
    return 1;
  };
  if (given.rest[0] === "version") {
    io.out("1.37.0\n");
    return 0;
  }
  if (given.problem !== undefined || given.rest[0] !== "convert")
    return fatal("Here: kompose convert, with --file, --out, --json and --stdout; kompose version");
  const { yaml } = programs.get();
  const read = (file: string): string | undefined => io.files.read(resolvePath(io.cwd, file));
  const files = some(given.all("f")) ?? FILES.filter((file) => read(file) !== undefined).slice(0, 1);
  if (files.length === 0) return fatal("No compose file found");
  const services = new Map<string, object>();
  for (const file of files) {
    const text = read(file);
    if (text === undefined) return fatal(`open ${file}: no such file or directory`);
    const found = yaml.read(text);
    if (!found.ok) return fatal(`Unable to load files: ${found.error}`);
    const own = at(found.value, "services");
    for (const [name, service] of Object.entries(isRecord(own) ? own : {}))
      if (isRecord(service)) services.set(nameOf(name), { ...services.get(nameOf(name)), ...service });
  }
  const odd = [...services.values()].flatMap(portTexts).find((text) => portsOf(text).length === 0);
  if (odd !== undefined) return fatal(`Unable to load files: invalid port: ${odd}`);
  const all = [...services]
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([name, one]) => manifestsOf(name, one));
  all.sort((a, b) => Number(b.kind === "Service") - Number(a.kind === "Service"));
  const textOf = (one: Manifest): string => {
    const json = JSON.stringify(one, undefined, 2);
    return given.has("j") ? `${json}\n` : yaml.write(JSON.parse(json));
  };
  const out = given.value("o") ?? ".";
  const together = all.map((one) => `---\n${textOf(one)}`).join("");
  if (given.has("s")) io.out(together);
  else if (!out.endsWith("/") && !io.files.isFolder(resolvePath(io.cwd, out)))
    io.files.write(resolvePath(io.cwd, out), together);
  else
    for (const one of all) {
      const file = `${one.metadata.name}-${one.kind.toLowerCase()}.${given.has("j") ? "json" : "yaml"}`;
      io.files.write(resolvePath(io.cwd, `${out}/${file}`), textOf(one));
      io.err(`INFO Kubernetes file "${out === "." ? "" : out.replace(/\/?$/, "/")}${file}" created\n`);
    }
  return 0;
}
