/** `openssl req`, `x509` and `verify`. */
import { sha256 } from "../../../../shared/digests";
import { EXTENSIONS, writeCertificate, type Certificate } from "../../../api/pki/certificate";
import type { Bytes } from "../../../api/pki/der";
import type { KeyKind, PrivateKey } from "../../../api/pki/keys";
import { keyText } from "../../../api/pki/keys";
import { NO_NAMES, type Subject } from "../../../api/pki/names";
import { pemText } from "../../../api/pki/pem";
import { isSignedBy, readCertificate } from "../../../api/pki/read-certificate";
import { parseSubject, subjectText } from "../../../api/pki/read-names";
import { findBlock } from "../../../api/pki/read-pem";
import { readRequest, requestText as writeRequest, type CertificateRequest } from "../../../api/pki/request";
import type { Task } from "../../../kernel/task";
import type { ShellIo } from "../../shell-io";
import { extensionsOf, readConfig, subjectOf, type Config, type Extensions } from "./config";
import { dateError } from "./dates";
import { Desk, Refusal } from "./desk";
import { certificateText, extensionsText, namesText, requestText, timeText } from "./print";
import { certificatesIn, TRUSTED } from "./trust";

const DAY = 86_400;
const REQ_FLAGS =
  "new nodes noenc noout text verify subject pubkey x509 batch utf8 sha256 sha384 sha512 newhdr";
const REQ_VALUES =
  "key keyout newkey subj out in config days addext extensions reqexts passout passin pkeyopt set_serial";

/** Used when no subject is specified. */
const QUESTIONS: readonly (readonly [string, string, string])[] = [
  ["C", "Country Name (2 letter code)", "AU"],
  ["ST", "State or Province Name (full name)", "Some-State"],
  ["L", "Locality Name (eg, city)", ""],
  ["O", "Organization Name (eg, company)", "Internet Widgits Pty Ltd"],
  ["OU", "Organizational Unit Name (eg, section)", ""],
  ["CN", "Common Name (e.g. server FQDN or YOUR name)", ""],
  ["emailAddress", "Email Address", ""],
];

function* asked(io: ShellIo): Task<Subject> {
  io.err(
    "You are about to be asked to enter information that will be incorporated\ninto your certificate request.\n-----\n",
  );
  const subject: [string, string][] = [];
  for (const [type, question, usual] of QUESTIONS) {
    io.err(`${question} [${usual}]:`);
    const answer = (yield* io.input.line())?.trim() ?? "";
    const value = answer === "" ? usual : answer;
    if (value !== "" && value !== ".") subject.push([type, value]);
  }
  return subject;
}

export function* req(io: ShellIo): Task<number> {
  const desk = new Desk(io, REQ_FLAGS, REQ_VALUES);
  if (!desk.has("new") && !desk.has("newkey") && !desk.has("x509")) return yield* showRequest(desk);
  const config = readConfig(desk.has("config") ? desk.read(desk.value("config") ?? "", "configuration") : "");
  const key = keyFor(desk);
  const subject = yield* subjectFor(desk, config);
  const extensions = wantedExtensions(desk, config);
  if (!desk.has("x509")) {
    desk.write(writeRequest({ subject, names: extensions.names }, key));
    return 0;
  }
  // Matches the `v3_ca` section of the system configuration.
  const usual = { isAuthority: true, critical: [...extensions.critical, EXTENSIONS.constraints] };
  desk.write(
    made(desk, { subject, publicKey: key.publicKey, names: extensions.names }, subject, key.publicKey, {
      ...extensions,
      ...(extensions.isAuthority === undefined && usual),
    }),
  );
  return 0;
}

function keyFor(desk: Desk): PrivateKey {
  const file = desk.value("key");
  if (file !== undefined) return desk.key(desk.read(file, "private key"), file);
  const [, size = "2048"] = /^rsa:(\d+)$/.exec(desk.value("newkey") ?? "") ?? [];
  const kind: KeyKind =
    desk.value("newkey")?.startsWith("ec") === true ? "ec:prime256v1" : `rsa:${Number(size)}`;
  const key = desk.newKey(kind);
  desk.io.err("-----\n");
  if (desk.has("keyout")) desk.write(keyText(key), "keyout");
  else desk.io.files.write(`${desk.io.cwd}/privkey.pem`, keyText(key));
  return key;
}

function* subjectFor(desk: Desk, config: Config): Task<Subject> {
  const given = desk.value("subj");
  if (given !== undefined) {
    const subject = parseSubject(given);
    if (subject !== undefined) return subject;
    throw new Refusal(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where ` +
        `characters may be escaped by \\. This name is not in that format: '${given}'`,
    );
  }
  const written = subjectOf(config);
  return written.length > 0 ? written : yield* asked(desk.io);
}

/** Of the configuration, and of `-addext`, which counts for more. */
function wantedExtensions(desk: Desk, config: Config): Extensions {
  const request = config.get("req");
  const section =
    desk.value("extensions") ??
    desk.value("reqexts") ??
    request?.get("req_extensions") ??
    request?.get("x509_extensions");
  const added = desk.all("addext").map((text): [string, string] => {
    const at = text.indexOf("=");
    return [text.slice(0, at).trim(), text.slice(at + 1).trim()];
  });
  return extensionsOf(new Map([...(config.get(section ?? "") ?? []), ...added]), config);
}

function* showRequest(desk: Desk): Task<number> {
  const text = yield* desk.input("certificate request");
  const request = readRequest(text);
  if (request === undefined) throw new Refusal("Unable to load X509 request");
  const { io } = desk;
  if (desk.has("verify")) io.err("Certificate request self-signature verify OK\n");
  if (desk.has("text")) io.out(requestText(request.subject, request.publicKey, request.names));
  if (desk.has("subject")) io.out(`subject=${subjectText(request.subject)}\n`);
  if (desk.has("pubkey")) io.out(pemText("PUBLIC KEY", request.publicKey));
  if (!desk.has("noout")) desk.write(blockOf(text, "CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST"));
  return 0;
}

function blockOf(text: string, ...labels: readonly string[]): string {
  const found = findBlock(text, ...labels);
  return found === undefined ? "" : pemText(labels[0] ?? "", found.bytes);
}

/** Issues a certificate for a request. `signer` is the issuer's public key. */
export function made(
  desk: Desk,
  { subject, publicKey }: CertificateRequest,
  issuer: Subject,
  signer: Bytes,
  { names, usages, isAuthority, critical }: Extensions,
): string {
  const days = Number(desk.value("days") ?? 30);
  if (!Number.isInteger(days) || days < -1 || days > 1_000_000)
    throw new Refusal(`${desk.command}: Can't parse "${desk.value("days")}" as a number`);
  const given = desk.value("set_serial");
  const serial =
    given === undefined
      ? Array.from({ length: 20 }, (_, i) =>
          (i === 0 ? 1 + desk.chance(127) : desk.chance(256)).toString(16).padStart(2, "0"),
        ).join("")
      : evenHex(given);
  return writeCertificate(
    {
      serial,
      issuer,
      subject,
      notBefore: desk.now,
      notAfter: desk.now + days * DAY,
      publicKey,
      isAuthority: isAuthority ?? false,
      usages: [...usages],
      names,
      critical,
    },
    signer,
  );
}

function evenHex(given: string): string {
  const number = /^(?:0x[\da-f]+|\d+)$/i.test(given) ? BigInt(given).toString(16) : "01";
  return number.padStart(number.length + (number.length % 2), "0");
}

const X509_FLAGS =
  "req noout text subject issuer dates startdate enddate serial fingerprint pubkey CAcreateserial " +
  "sha256 sha384 sha512 modulus email hash";
const X509_VALUES =
  "in out CA CAkey CAserial days extfile extensions signkey key set_serial checkend ext inform " +
  "outform nameopt certopt copy_extensions";

export function* x509(io: ShellIo): Task<number> {
  const desk = new Desk(io, X509_FLAGS, X509_VALUES);
  if (desk.has("req")) return yield* sign(desk);
  const text = yield* desk.input("certificate");
  const certificate = readCertificate(text);
  const found = findBlock(text, "CERTIFICATE");
  if (certificate === undefined || found === undefined)
    throw new Refusal(`Could not read certificate from ${desk.value("in") ?? "<stdin>"}`);
  show(desk, certificate, found.bytes);
  const limit = desk.value("checkend");
  if (limit !== undefined) {
    const ends = certificate.notAfter < desk.now + Number(limit);
    io.out(ends ? "Certificate will expire\n" : "Certificate will not expire\n");
    return ends ? 1 : 0;
  }
  if (!desk.has("noout")) desk.write(blockOf(text, "CERTIFICATE"));
  return 0;
}

function show(desk: Desk, certificate: Certificate, whole: Bytes): void {
  const { io } = desk;
  const { subject, issuer, notBefore, notAfter, serial, publicKey, names } = certificate;
  const says: readonly (readonly [string, () => string])[] = [
    ["text", () => certificateText(certificate, whole).trimEnd()],
    ["serial", () => `serial=${serial.toUpperCase()}`],
    ["issuer", () => `issuer=${subjectText(issuer)}`],
    ["subject", () => `subject=${subjectText(subject)}`],
    ["dates", () => `notBefore=${timeText(notBefore)}\nnotAfter=${timeText(notAfter)}`],
    ["startdate", () => `notBefore=${timeText(notBefore)}`],
    ["enddate", () => `notAfter=${timeText(notAfter)}`],
    ["email", () => names.emails.join("\n")],
    ["pubkey", () => pemText("PUBLIC KEY", publicKey).trimEnd()],
    ["fingerprint", () => `sha256 Fingerprint=${sha256(whole).toUpperCase().match(/../g)?.join(":") ?? ""}`],
    [
      "ext",
      () =>
        desk.value("ext") === "subjectAltName"
          ? `X509v3 Subject Alternative Name: \n    ${namesText(names)}`
          : extensionsText(certificate, "").trimEnd(),
    ],
  ];
  for (const [option, text] of says) if (desk.has(option)) io.out(`${text()}\n`);
}

/** `x509 -req`: signs a request with an authority's key, or with its own. */
function* sign(desk: Desk): Task<number> {
  const request = readRequest(yield* desk.input("certificate request input"));
  if (request === undefined) throw new Refusal("Unable to load certificate request input");
  const own = desk.value("signkey") ?? desk.value("key");
  const [authority, file] = [desk.value("CA"), desk.value("CAkey") ?? desk.value("CA")];
  if (own === undefined && (authority === undefined || file === undefined))
    throw new Refusal("x509: We need a private key to sign with, use -key or -CAkey or -CA with private key");
  const config = readConfig(desk.has("extfile") ? desk.read(desk.value("extfile") ?? "", "extensions") : "");
  const section =
    config.get(desk.value("extensions") ?? config.get("")?.get("extensions") ?? "") ??
    new Map<string, string>();
  const written = extensionsOf(section, config);
  const copied = desk.value("copy_extensions")?.startsWith("copy") === true && written.names === NO_NAMES;
  const extensions = copied ? { ...written, names: request.names } : written;
  const key = desk.key(desk.read(own ?? file ?? "", "private key"), own ?? file ?? "");
  let issuer = request.subject;
  if (own === undefined && authority !== undefined) {
    const certificate = readCertificate(desk.read(authority, "CA certificate"));
    if (certificate === undefined) throw new Refusal(`Could not read CA certificate from ${authority}`);
    if (certificate.publicKey.join() !== key.publicKey.join())
      throw new Refusal("x509: CA certificate and CA private key do not match");
    issuer = certificate.subject;
  }
  desk.io.err(`Certificate request self-signature ok\nsubject=${subjectText(request.subject)}\n`);
  desk.write(made(desk, request, issuer, key.publicKey, extensions));
  return 0;
}

export function* verify(io: ShellIo): Task<number> {
  const desk = new Desk(io, "verbose", "CAfile");
  const named = desk.has("CAfile") ? desk.read(desk.value("CAfile") ?? "", "certificates") : "";
  const authorities = certificatesIn(named + (io.files.read(TRUSTED) ?? "")).flatMap(
    (one) => readCertificate(one) ?? [],
  );
  let code = 0;
  for (const name of desk.rest) {
    const text = desk.read(name, "certificate file");
    const certificate = readCertificate(text);
    if (certificate === undefined) throw new Refusal(`Could not read certificate file from ${name}`);
    const isKnown = authorities.some(({ publicKey }) => isSignedBy(text, publicKey));
    const outOfDate = dateError(certificate, desk.now);
    const problem = !isKnown
      ? "error 20 at 0 depth lookup: unable to get local issuer certificate"
      : outOfDate && `error ${outOfDate[0]} at 0 depth lookup: ${outOfDate[1]}`;
    if (problem === undefined) io.out(`${name}: OK\n`);
    else {
      io.err(`${subjectText(certificate.subject)}\n${problem}\nerror ${name}: verification failed\n`);
      code = 2;
    }
  }
  return code;
}
