/** trivy: what is known to be wrong with images, with those that a cluster runs, and with what an image consists of. */
import { parseImageReference } from "../../shared/image-reference";
import { readJson } from "../../shared/read-json";
import { at, isRecord, recordsIn, textIn } from "../../shared/record";
import { readTar } from "../../shared/tar";
import type { Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { readNamed, type ShellIo, type Tool } from "../kit/shell";
import { frame } from "./frame";
import { absenceOf } from "./image-absence";
import { scan, type Scanned, type Vulnerability } from "./vulnerabilities";

const SEVERITIES = ["UNKNOWN", "LOW", "MEDIUM", "HIGH", "CRITICAL"] as const;
const SWITCHES = new Set(["q", "quiet", "ignore-unfixed", "no-progress", "light", "d", "debug", "insecure"]);
const SHORT: Readonly<Record<string, string>> = {
  s: "severity",
  f: "format",
  o: "output",
  i: "input",
  q: "quiet",
};

const SAMPLE =
  "Kubarium: a teaching sample, not a real scan. System, packages and findings are guessed from name and tag.";

const noticeOf = (image: string): string =>
  scan(image) === undefined
    ? `Kubarium: a teaching sample, not a real scan. ${image} is not known to it, and may be unsafe.`
    : SAMPLE;

interface Words {
  readonly flags: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
}

function wordsOf(args: readonly string[]): Words {
  const flags = new Map<string, string>();
  const rest: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const [, name, value] = /^--?([\w-]+)(?:=(.*))?$/s.exec(args[i] ?? "") ?? [];
    if (name === undefined) rest.push(args[i] ?? "");
    else flags.set(SHORT[name] ?? name, value ?? (SWITCHES.has(name) ? "true" : (args[++i] ?? "")));
  }
  return { flags, rest };
}

/** Those that are asked for: by severity, and whether there is a cure. */
function wanted(scanned: Scanned | undefined, { flags }: Words): readonly Vulnerability[] {
  const severities = flags.get("severity")?.toUpperCase().split(",");
  return (scanned?.found ?? []).filter(
    ({ Severity, FixedVersion }) =>
      (severities === undefined || severities.includes(Severity)) &&
      (FixedVersion !== undefined || !flags.has("ignore-unfixed")),
  );
}

const counted = (all: readonly Vulnerability[], severity: string): number =>
  all.filter((one) => one.Severity === severity).length;

function report(
  image: string,
  scanned: Scanned | undefined,
  found: readonly Vulnerability[],
  { flags }: Words,
): string {
  const { target = image, family = "not known" } = scanned ?? {};
  const count = scanned === undefined ? "not known" : String(found.length);
  const overview = frame([
    ["Target", "Type", "Vulnerabilities", "Secrets"],
    [target, family, count, "-"],
  ]);
  const legend = "Legend:\n- '-': Not scanned\n- '0': None in the sample\n\n";
  const head = `\nReport Summary\n\n${overview}${legend}`;
  if (found.length === 0) return head;
  const only = flags.get("severity")?.toUpperCase().split(",");
  const totals = SEVERITIES.filter((one) => only === undefined || only.includes(one))
    .map((one) => `${one}: ${counted(found, one)}`)
    .join(", ");
  const rows = found.map((one) => [
    one.PkgName,
    one.VulnerabilityID,
    one.Severity,
    one.Status,
    one.InstalledVersion,
    one.FixedVersion ?? "",
    one.Title,
  ]);
  const table = frame([
    ["Library", "Vulnerability", "Severity", "Status", "Installed Version", "Fixed Version", "Title"],
    ...rows,
  ]);
  return `${head}\n${target}\n${"=".repeat(target.length)}\nTotal: ${found.length} (${totals})\n\n${table}`;
}

const asJson = (name: string, scanned: Scanned | undefined, found: readonly Vulnerability[]): object => ({
  SchemaVersion: 2,
  ArtifactName: name,
  ArtifactType: "container_image",
  Comment: noticeOf(name),
  Results:
    scanned === undefined
      ? []
      : [{ Target: scanned.target, Class: "os-pkgs", Type: scanned.family, Vulnerabilities: found }],
});

/** What an image consists of, as far as it is known, in the words of CycloneDX or SPDX. */
function billOf(image: string, format: string): object {
  const packages = scan(image)?.packages ?? [];
  if (format.startsWith("spdx"))
    return {
      spdxVersion: "SPDX-2.3",
      dataLicense: "CC0-1.0",
      SPDXID: "SPDXRef-DOCUMENT",
      name: image,
      comment: noticeOf(image),
      packages: [
        { name: image, SPDXID: "SPDXRef-Image", primaryPackagePurpose: "CONTAINER" },
        ...[...packages].map(([name, versionInfo]) => ({
          name,
          SPDXID: `SPDXRef-Package-${name}`,
          versionInfo,
        })),
      ],
    };
  return {
    $schema: "http://cyclonedx.org/schema/bom-1.6.schema.json",
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: {
      component: { type: "container", name: image },
      properties: [{ name: "comment", value: noticeOf(image) }],
    },
    components: [...packages].map(([name, version]) => ({ type: "library", name, version })),
  };
}

/** Writes it into a file if one was named. The notice that it holds reaches the screen, wherever the text goes. */
function give(io: ShellIo, text: string, { flags }: Words, notice: string): void {
  const file = flags.get("output");
  if (file !== undefined || !io.isTerminal) io.err(`WARN\t${notice}\n`);
  if (file === undefined) io.out(text);
  else io.files.write(file.startsWith("/") ? file : `${io.cwd.replace(/\/$/, "")}/${file}`, text);
}

const log = (io: ShellIo, { flags }: Words, line: string): void => {
  if (!flags.has("quiet")) io.err(`INFO\t${line}\n`);
};

function scanOne(io: ShellIo, image: string, words: Words): number {
  const format = words.flags.get("format") ?? "table";
  const notice = noticeOf(image);
  if (/^(?:cyclonedx|spdx)/.test(format)) {
    give(io, `${JSON.stringify(billOf(image, format), null, 2)}\n`, words, notice);
    return 0;
  }
  const scanned = scan(image);
  const found = wanted(scanned, words);
  log(io, words, "[vuln] Vulnerability scanning is enabled");
  if (scanned !== undefined) log(io, words, `Guessed OS\tfamily="${scanned.family}"`);
  const text =
    format === "json"
      ? `${JSON.stringify(asJson(image, scanned, found), null, 2)}\n`
      : `${report(image, scanned, found, words)}${notice}\n`;
  give(io, text, words, notice);
  // Who asks for an exit code takes 0 for clean.
  return scanned === undefined || found.length > 0 ? Number(words.flags.get("exit-code") ?? 0) : 0;
}

/** The image that a file is about: one that `docker save` wrote, or a bill of materials. */
function* imageIn(io: ShellIo, file: string): Task<string | undefined> {
  yield* [];
  const text = readNamed(io, file);
  if (text === undefined) return undefined;
  const bill = readJson(text);
  const [saved] = recordsIn(
    readJson(readTar(text)?.find(({ name }) => name === "manifest.json")?.text ?? ""),
  );
  const named = textIn(saved, "reference") || (at(bill, "metadata.component.name") ?? textIn(bill, "name"));
  if (typeof named === "string" && named !== "") return named.replace(/^docker\.io\/(?:library\/)?/, "");
  io.err(`FATAL\tFatal error\tunable to open ${file} as an image or as an SBOM\n`);
  return undefined;
}

/** In trivy's words. */
function whyAbsent({ process: { host } }: ShellIo, image: string): string | undefined {
  const reference = parseImageReference(image);
  if (reference === undefined) return `could not parse reference: ${image}`;
  const { repository, tag } = reference;
  const found = absenceOf(host, reference, image);
  if (found === undefined) return undefined;
  const [registry = "", ...path] = repository.replace(/^docker\.io/, "index.docker.io").split("/");
  const asked = `GET https://${registry}/v2/${path.join("/")}/manifests/${tag}`;
  const dialed = `Get "https://${registry}/v2/": dial tcp`;
  return {
    "no tag": `${asked}: MANIFEST_UNKNOWN: manifest unknown; unknown tag=${tag}`,
    "no repository": `${asked}: UNAUTHORIZED: authentication required`,
    "no host": `${dialed}: lookup ${registry}: no such host`,
    "nobody there": `${dialed} ${registry}: connect: connection refused`,
  }[found];
}

function scanNamed(io: ShellIo, image: string, words: Words): number {
  const why = whyAbsent(io, image);
  if (why === undefined) return scanOne(io, image, words);
  return io.complain(
    "FATAL\tFatal error\trun error: image scan error: scan error: unable to initialize a scan service: " +
      `unable to find the specified image "${image}" in ["docker" "containerd" "podman" "remote"]:\n` +
      `\t* remote error: ${why}`,
  );
}

function imagesIn(pod: unknown): readonly string[] {
  const spec = at(pod, "spec");
  return [...recordsIn(at(spec, "initContainers")), ...recordsIn(at(spec, "containers"))].map((one) =>
    textIn(one, "image"),
  );
}

/** Who has made a pod, as trivy names it: the workload, not its ReplicaSet. */
function ownerOf(pod: unknown): string {
  const [owner] = recordsIn(at(pod, "metadata.ownerReferences"));
  const name = textIn(owner ?? at(pod, "metadata"), "name");
  const kind = textIn(owner, "kind");
  if (kind === "ReplicaSet") return `Deployment/${name.replace(/-[^-]+$/, "")}`;
  return kind === "" || kind === "Node" ? `Pod/${textIn(at(pod, "metadata"), "name")}` : `${kind}/${name}`;
}

const COMMANDS: Readonly<Record<string, (io: ShellIo, words: Words) => Task<number>>> = {
  *image(io, words) {
    const input = words.flags.get("input");
    if (input !== undefined) {
      const saved = yield* imageIn(io, input);
      return saved === undefined ? 1 : scanOne(io, saved, words);
    }
    const [image] = words.rest;
    if (image === undefined) return io.complain("FATAL\tFatal error\trequires 1 argument: trivy image IMAGE");
    return scanNamed(io, image, words);
  },
  *sbom(io, words) {
    const image = yield* imageIn(io, words.rest[0] ?? "");
    return image === undefined ? 1 : scanOne(io, image, words);
  },
  *k8s(io, words) {
    const namespace =
      words.flags.get("include-namespaces") ?? words.flags.get("namespace") ?? words.flags.get("n");
    const where = namespace === undefined ? "-A" : `-n ${namespace.replaceAll(/[^\w-]/g, "")}`;
    const pods = recordsIn(at(readJson(yield* io.output(`kubectl get pods ${where} -o json`)), "items"));
    if (pods.length === 0) return io.complain("FATAL\tFatal error\tget k8s artifacts error: no pods found");
    const rows = new Map<string, readonly string[]>();
    for (const pod of pods) {
      const scans = [...new Set(imagesIn(pod))].map(scan);
      const all = scans.flatMap((scanned) => wanted(scanned, words));
      const doubt = scans.includes(undefined) ? "?" : "";
      const counts = SEVERITIES.toReversed().map((one) => `${counted(all, one) || ""}${doubt}`);
      const key = `${textIn(at(pod, "metadata"), "namespace")} ${ownerOf(pod)}`;
      rows.set(key, [...key.split(" "), ...counts]);
    }
    if (words.flags.get("report") === "all") {
      const images = new Set(pods.flatMap(imagesIn));
      for (const image of images) scanOne(io, image, words);
      return 0;
    }
    const text =
      "\nSummary Report for the cluster\n==============================\n\nWorkload Assessment\n" +
      frame([["Namespace", "Resource", "C", "H", "M", "L", "U"], ...rows.values()]) +
      `Severities: C=CRITICAL H=HIGH M=MEDIUM L=LOW U=UNKNOWN\n?: an image is not known\n${SAMPLE}\n`;
    give(io, text, words, SAMPLE);
    return 0;
  },
};

export function* trivy(io: ShellIo): Task<number> {
  const words = wordsOf(io.args);
  const [verb = "", ...rest] = words.rest;
  if (verb === "version" || words.flags.has("version") || words.flags.has("v")) {
    io.out("Version: 0.68.1\n");
    return 0;
  }
  const name = { i: "image", kubernetes: "k8s" }[verb] ?? verb;
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  // Older ones knew images alone, and had no word for it.
  if (command === undefined && /[:/]/.test(verb)) return scanNamed(io, verb, words);
  if (command === undefined)
    return io.complain(`FATAL\tunknown command "${verb}": here trivy knows image, sbom and k8s`);
  return yield* command(io, { ...words, rest });
}

/** The packages of a document of SPDX, in JSON or in tags. */
function outline(io: ShellIo, path: string): number {
  const text = readNamed(io, path);
  if (text === undefined) return 1;
  const name = /(?:"name": "|DocumentName: )([^"\n]+)/.exec(text)?.[1];
  if (name === undefined || !/spdxVersion/i.test(text))
    return io.complain("opening doc: unable to detect SBOM format");
  const packages = text.matchAll(
    /(?:Package-|PackageName: )([^"\n]+)"?,?\s+(?:"versionInfo": "|PackageVersion: )([^"\n]+)/g,
  );
  io.out(` 📂 SPDX Document ${name}\n  │\n`);
  for (const [, one, version] of packages)
    if (one !== name) io.out(`  ├ CONTAINS PACKAGE ${one}@${version}\n`);
  if (text.includes(noticeOf(name))) io.err(`WARN\t${noticeOf(name)}\n`);
  return 0;
}

/** `bom generate --image IMAGE`: the same from the makers of Kubernetes. */
export function* bom(io: ShellIo): Task<number> {
  yield* [];
  const words = wordsOf(io.args);
  const image = words.flags.get("image") ?? words.flags.get("input");
  if (words.rest[0] === "document" && words.rest[1] === "outline") return outline(io, words.rest[2] ?? "");
  if (words.rest[0] !== "generate" || image === undefined)
    return io.complain(
      "Here: bom generate --image IMAGE --format json --output FILE, bom document outline FILE",
    );
  const bill = billOf(image, "spdx");
  const packages = isRecord(bill) ? recordsIn(bill["packages"]) : [];
  const asTags = packages.map(
    (one) => `PackageName: ${textIn(one, "name")}\nPackageVersion: ${textIn(one, "versionInfo")}\n`,
  );
  const text =
    words.flags.get("format") === "json"
      ? `${JSON.stringify(bill, null, 2)}\n`
      : `SPDXVersion: SPDX-2.3\nDocumentName: ${image}\nDocumentComment: <text>${noticeOf(image)}</text>\n\n` +
        asTags.join("\n");
  give(io, text, words, noticeOf(image));
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  trivy: {
    run: trivy,
    help: ["image nginx", "looks for what is unsafe in an image"],
    aptSource: /^deb .*(?:aquasecurity\.github\.io\/trivy-repo|get\.trivy\.dev)\/deb\b/m,
  },
  bom: { run: bom },
};

export const RELEASES: readonly Release[] = [archiveAtGitHub("trivy")];
