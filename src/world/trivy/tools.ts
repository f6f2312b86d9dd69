/** trivy: scans images, a cluster's images and SBOMs for known vulnerabilities. */
import type { Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import {
  at,
  goFlags,
  isRecord,
  parseImageReference,
  readJson,
  readTar,
  recordsIn,
  textIn,
  type GoFlags,
} from "../kit/shared";
import { readNamed, type ShellIo, type Tool } from "../kit/shell";
import { frame } from "./frame";
import { absenceOf } from "./image-absence";
import { scan, type Scanned, type Vulnerability } from "./vulnerabilities";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `all-namespaces,A ansible-extra-vars= ansible-inventory= ansible-playbook= burst= cacert=
  cache-backend= cache-dir= cache-ttl= check-namespaces= checks-bundle-repository= clear-cache compliance= config,c=
  config-check= config-data= config-file-schemas= config-policy= context= custom-headers= data= db-repository=
  debug,d dependency-tree detection-priority= disable-node-collector disable-telemetry distro= docker-host=
  download-db-only download-java-db-only enable-modules= exclude-kinds= exclude-namespaces= exclude-nodes=
  exclude-owned exit-code= exit-on-eol= file-patterns= format,f= generate-default-config helm-api-versions=
  helm-kube-version= helm-set-file= helm-set-string= helm-set= helm-values= ignore-policy= ignore-status=
  ignore-unfixed ignored-licenses= ignorefile= image-config-scanners= image-src= include-deprecated-checks
  include-kinds= include-namespaces= include-non-failures input,i= insecure java-db-repository= k8s-version=
  kubeconfig= license-confidence-level= license-full light list-all-pkgs max-image-size= misconfig-scanners=
  module-dir= namespace,n= namespaces= no-progress node-collector-imageref= node-collector-namespace= offline-scan
  output,o= output-plugin-arg= parallel= password-stdin password= pkg-relationships= pkg-types= platform=
  podman-host= policy-bundle-repository= policy-namespaces= policy= qps= quiet,q raw-config-scanners= redis-ca=
  redis-cert= redis-key= redis-tls registry-token= rego-error-limit= rekor-url= removed-pkgs render-cause= report=
  reset reset-checks-bundle reset-policy-bundle sbom-sources= scanners= secret-config= security-checks= server=
  severity,s= show-suppressed skip-check-update skip-db-update skip-dirs= skip-files= skip-images skip-java-db-update
  skip-policy-update skip-update skip-version-check skip-vex-repo-update slow table-mode= template,t=
  tf-exclude-downloaded-modules timeout= token-header= token= tolerations= trace trace-rego username= version,v vex=
  vuln-severity-source= vuln-type=`;

const BOM_FLAGS = `analyze-images,a archive= config,c= depth= dirs,d= file,f= find= format= ignore= image,i=
  image-archive= license,l= license-list-version= log-level= name= namespace,n= no-gitignore no-gomod no-transient
  output,o= provenance= purl scan-images spdx-ids tarball,t= version`;

const SEVERITIES = ["UNKNOWN", "LOW", "MEDIUM", "HIGH", "CRITICAL"] as const;

const SAMPLE =
  "Kubarium: a teaching sample, not a real scan. System, packages and findings are guessed from name and tag.";

const noticeOf = (image: string): string =>
  scan(image) === undefined
    ? `Kubarium: a teaching sample, not a real scan. ${image} is not known to it, and may be unsafe.`
    : SAMPLE;

/** Filters vulnerabilities by severity and availability of a fix. */
function wanted(scanned: Scanned | undefined, flags: GoFlags): readonly Vulnerability[] {
  const severities = flags.value("severity")?.toUpperCase().split(",");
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
  flags: GoFlags,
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
  const only = flags.value("severity")?.toUpperCase().split(",");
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

/** Builds a CycloneDX or SPDX SBOM from an image's known packages. */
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

/** Writes a report to the output file, if specified. The notice is always shown on the terminal. */
function give(io: ShellIo, text: string, flags: GoFlags, notice: string): void {
  const file = flags.value("output");
  if (file !== undefined || !io.isTerminal) io.err(`WARN\t${notice}\n`);
  if (file === undefined) io.out(text);
  else io.files.write(file.startsWith("/") ? file : `${io.cwd.replace(/\/$/, "")}/${file}`, text);
}

const log = (io: ShellIo, flags: GoFlags, line: string): void => {
  if (!flags.has("quiet")) io.err(`INFO\t${line}\n`);
};

function scanOne(io: ShellIo, image: string, flags: GoFlags): number {
  const format = flags.value("format") ?? "table";
  const notice = noticeOf(image);
  if (/^(?:cyclonedx|spdx)/.test(format)) {
    give(io, `${JSON.stringify(billOf(image, format), null, 2)}\n`, flags, notice);
    return 0;
  }
  const scanned = scan(image);
  const found = wanted(scanned, flags);
  log(io, flags, "[vuln] Vulnerability scanning is enabled");
  if (scanned !== undefined) log(io, flags, `Guessed OS\tfamily="${scanned.family}"`);
  const text =
    format === "json"
      ? `${JSON.stringify(asJson(image, scanned, found), null, 2)}\n`
      : `${report(image, scanned, found, flags)}${notice}\n`;
  give(io, text, flags, notice);
  // With `--exit-code`, 0 means clean, so an unscanned image must not return it.
  return scanned === undefined || found.length > 0 ? Number(flags.value("exit-code") ?? 0) : 0;
}

/** Reads the image name from a `docker save` archive or an SBOM. */
function* imageIn(io: ShellIo, file: string): Task<string | undefined> {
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

/** Returns trivy's error message for an unavailable image. */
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

function scanNamed(io: ShellIo, image: string, flags: GoFlags): number {
  const why = whyAbsent(io, image);
  if (why === undefined) return scanOne(io, image, flags);
  return io.printError(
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

/** A pod's owner as trivy reports it: the workload rather than its ReplicaSet. */
function ownerOf(pod: unknown): string {
  const [owner] = recordsIn(at(pod, "metadata.ownerReferences"));
  const name = textIn(owner ?? at(pod, "metadata"), "name");
  const kind = textIn(owner, "kind");
  if (kind === "ReplicaSet") return `Deployment/${name.replace(/-[^-]+$/, "")}`;
  return kind === "" || kind === "Node" ? `Pod/${textIn(at(pod, "metadata"), "name")}` : `${kind}/${name}`;
}

const COMMANDS: Readonly<Record<string, (io: ShellIo, flags: GoFlags) => Task<number>>> = {
  *image(io, flags) {
    const input = flags.value("input");
    if (input !== undefined) {
      const saved = yield* imageIn(io, input);
      return saved === undefined ? 1 : scanOne(io, saved, flags);
    }
    const [image] = flags.rest;
    if (image === undefined)
      return io.printError("FATAL\tFatal error\trequires 1 argument: trivy image IMAGE");
    return scanNamed(io, image, flags);
  },
  *sbom(io, flags) {
    const image = yield* imageIn(io, flags.rest[0] ?? "");
    return image === undefined ? 1 : scanOne(io, image, flags);
  },
  *k8s(io, flags) {
    const namespace = flags.value("include-namespaces") ?? flags.value("namespace");
    const where = namespace === undefined ? "-A" : `-n ${namespace.replaceAll(/[^\w-]/g, "")}`;
    const pods = recordsIn(at(readJson(yield* io.output(`kubectl get pods ${where} -o json`)), "items"));
    if (pods.length === 0) return io.printError("FATAL\tFatal error\tget k8s artifacts error: no pods found");
    const rows = new Map<string, readonly string[]>();
    for (const pod of pods) {
      const scans = [...new Set(imagesIn(pod))].map(scan);
      const all = scans.flatMap((scanned) => wanted(scanned, flags));
      const doubt = scans.includes(undefined) ? "?" : "";
      const counts = SEVERITIES.toReversed().map((one) => `${counted(all, one) || ""}${doubt}`);
      const key = `${textIn(at(pod, "metadata"), "namespace")} ${ownerOf(pod)}`;
      rows.set(key, [...key.split(" "), ...counts]);
    }
    if (flags.value("report") === "all") {
      const images = new Set(pods.flatMap(imagesIn));
      for (const image of images) scanOne(io, image, flags);
      return 0;
    }
    const text =
      "\nSummary Report for the cluster\n==============================\n\nWorkload Assessment\n" +
      frame([["Namespace", "Resource", "C", "H", "M", "L", "U"], ...rows.values()]) +
      `Severities: C=CRITICAL H=HIGH M=MEDIUM L=LOW U=UNKNOWN\n?: an image is not known\n${SAMPLE}\n`;
    give(io, text, flags, SAMPLE);
    return 0;
  },
};

export function* trivy(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, FLAGS);
  const [verb = "", ...rest] = flags.rest;
  if (verb === "version" || flags.has("version")) {
    io.out("Version: 0.68.1\n");
    return 0;
  }
  if (verb === "") return io.printError("Here: trivy image, sbom, k8s");
  const name = { i: "image", kubernetes: "k8s" }[verb] ?? verb;
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  // Older versions scanned only images and had no subcommands.
  if (command === undefined && /[:/]/.test(verb)) return scanNamed(io, verb, flags);
  if (command === undefined)
    return io.printError(`FATAL\tunknown command "${verb}": here trivy knows image, sbom and k8s`);
  return yield* command(io, { ...flags, rest });
}

/** Lists the packages in an SPDX document in JSON or tag-value format. */
function outline(io: ShellIo, path: string): number {
  const text = readNamed(io, path);
  if (text === undefined) return 1;
  const name = /(?:"name": "|DocumentName: )([^"\n]+)/.exec(text)?.[1];
  if (name === undefined || !/spdxVersion/i.test(text))
    return io.printError("opening doc: unable to detect SBOM format");
  const packages = text.matchAll(
    /(?:Package-|PackageName: )([^"\n]+)"?,?\s+(?:"versionInfo": "|PackageVersion: )([^"\n]+)/g,
  );
  io.out(` 📂 SPDX Document ${name}\n  │\n`);
  for (const [, one, version] of packages)
    if (one !== name) io.out(`  ├ CONTAINS PACKAGE ${one}@${version}\n`);
  if (text.includes(noticeOf(name))) io.err(`WARN\t${noticeOf(name)}\n`);
  return 0;
}

/** `bom generate --image IMAGE`: the Kubernetes project's SBOM tool. */
export function* bom(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, BOM_FLAGS);
  const image = flags.value("image");
  if (flags.rest[0] === "document" && flags.rest[1] === "outline") return outline(io, flags.rest[2] ?? "");
  if (flags.rest[0] !== "generate" || image === undefined)
    return io.printError(
      "Here: bom generate --image IMAGE --format json --output FILE, bom document outline FILE",
    );
  const bill = billOf(image, "spdx");
  const packages = isRecord(bill) ? recordsIn(bill["packages"]) : [];
  const asTags = packages.map(
    (one) => `PackageName: ${textIn(one, "name")}\nPackageVersion: ${textIn(one, "versionInfo")}\n`,
  );
  const text =
    flags.value("format") === "json"
      ? `${JSON.stringify(bill, null, 2)}\n`
      : `SPDXVersion: SPDX-2.3\nDocumentName: ${image}\nDocumentComment: <text>${noticeOf(image)}</text>\n\n` +
        asTags.join("\n");
  give(io, text, flags, noticeOf(image));
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = {
  trivy: {
    run: trivy,
    help: ["image nginx", "scans an image for vulnerabilities"],
    aptSource: /^deb .*(?:aquasecurity\.github\.io\/trivy-repo|get\.trivy\.dev)\/deb\b/m,
  },
  bom: { run: bom },
};

export const RELEASES: readonly Release[] = [archiveAtGitHub("trivy")];
