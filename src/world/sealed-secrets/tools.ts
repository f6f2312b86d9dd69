/** kubeseal: converts a Secret to a SealedSecret using the controller's certificate. */
import { encodeBase64 } from "../kit/api";
import type { Task } from "../kit/kernel";
import { archiveAtGitHub, type Release } from "../kit/releases";
import { at, isRecord, resolvePath, textIn, tryGoFlags, type GoFlags } from "../kit/shared";
import { programs, quotedForShell, readNamed, type ShellIo, type Tool } from "../kit/shell";
import { seal, SEALED } from "./sealed";

const FLAGS = `format,o= secret-file,f= sealed-secret-file,w= name= namespace,n= cert= scope= controller-name=
  controller-namespace= fetch-cert version`;

const SCOPES = ["strict", "namespace-wide", "cluster-wide"];

function failed(io: ShellIo, why: string): number {
  io.err(`error: ${why}\n`);
  return 1;
}

/** @returns undefined after printing an error */
function* certificateOf(io: ShellIo, given: GoFlags): Task<string | undefined> {
  const file = given.value("cert");
  if (file !== undefined) return readNamed(io, file);
  const [name, namespace] = [
    given.value("controller-name") ?? "sealed-secrets-controller",
    given.value("controller-namespace") ?? "kube-system",
  ];
  const path = `/api/v1/namespaces/${namespace}/services/${name}:http/proxy/v1/cert.pem`;
  const said = yield* io.output(`kubectl get --raw ${quotedForShell(path)} 2>&1`);
  if (said.startsWith("-----BEGIN")) return said;
  const why = said.trim().replace(/^Error from server[^:]*: /, "");
  const advice =
    "Please, use the flag --controller-name and --controller-namespace to set up the name and namespace";
  failed(io, `cannot get sealed secret service: ${why}.\n${advice} of the sealed secrets controller`);
  return undefined;
}

export function* kubeseal(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS);
  if (given.problem !== undefined) return failed(io, given.problem);
  if (given.has("version")) {
    io.out("kubeseal version: 0.33.1\n");
    return 0;
  }
  const [from, to, scope = "strict"] = ["secret-file", "sealed-secret-file", "scope"].map(given.value);
  if (!SCOPES.includes(scope))
    return failed(io, `invalid argument "${scope}" for "--scope" flag: must be one of: ${SCOPES.join(", ")}`);
  const certificate = yield* certificateOf(io, given);
  if (certificate === undefined) return 1;
  if (!certificate.includes("-----BEGIN CERTIFICATE-----"))
    return failed(io, "data does not contain any valid RSA or ECDSA certificates");
  if (given.has("fetch-cert")) {
    io.out(certificate);
    return 0;
  }
  const { yaml } = programs.get();
  const text = from === undefined ? yield* io.input.rest() : readNamed(io, from);
  if (text === undefined) return 1;
  const read = yaml.read(text);
  const secret = read.ok ? read.value : undefined;
  if (textIn(secret, "kind") !== "Secret")
    return failed(io, "no secrets found. Ensure the input is valid and UTF-8 encoded");
  const own = at(secret, "metadata");
  const namespace =
    textIn(own, "namespace") ||
    (given.value("namespace") ??
      ((yield* io.output("kubectl config view --minify -o jsonpath='{..namespace}'")) || "default"));
  const metadata = {
    name: given.value("name") ?? textIn(own, "name"),
    namespace,
    ...(scope !== "strict" && { annotations: { [`${SEALED}/${scope}`]: "true" } }),
  };
  const values = (field: string, code: (value: string) => string): [string, string][] => {
    const all = at(secret, field);
    return Object.keys(isRecord(all) ? all : {}).map((key) => [
      key,
      seal(code(textIn(all, key)), certificate, metadata),
    ]);
  };
  const encryptedData = Object.fromEntries([
    ...values("data", String),
    ...values("stringData", encodeBase64),
  ]);
  const template = { metadata: { ...metadata, labels: at(own, "labels") }, type: at(secret, "type") };
  const json = JSON.stringify(
    { kind: "SealedSecret", apiVersion: "bitnami.com/v1alpha1", metadata, spec: { template, encryptedData } },
    undefined,
    2,
  );
  const isYaml = given.value("format") === "yaml" || /\.ya?ml$/.test(to ?? "");
  const written = isYaml ? `---\n${yaml.write(JSON.parse(json))}` : `${json}\n`;
  if (to === undefined) io.out(written);
  else io.files.write(resolvePath(io.cwd, to), written);
  return 0;
}

export const TOOLS: Readonly<Record<string, Tool>> = { kubeseal: { run: kubeseal } };

export const RELEASES: readonly Release[] = [archiveAtGitHub("kubeseal")];
