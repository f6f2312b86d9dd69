/** `openssl req`, `x509` and `verify`. */
import { sha256 } from "../../../../shared/encoding/digests";
import { EXTENSIONS, writeCertificate, type Certificate } from "../../../../shared/pki/certificate";
import type { Bytes } from "../../../../shared/pki/der";
import type { KeyKind, PrivateKey } from "../../../../shared/pki/keys";
import { keyText } from "../../../../shared/pki/keys";
import { NO_NAMES, type Subject } from "../../../../shared/pki/names";
import { pemText } from "../../../../shared/pki/pem";
import { isSignedBy, readCertificate } from "../../../../shared/pki/read-certificate";
import { parseSubject, subjectText } from "../../../../shared/pki/read-names";
import { findBlock } from "../../../../shared/pki/read-pem";
import {
  readRequest,
  requestText as writeRequest,
  type CertificateRequest,
} from "../../../../shared/pki/request";
import type { Task } from "../../../kernel/task";
import type { ShellIo } from "../../shell/shell-io";
import { extensionsOf, readConfig, subjectOf, type Config, type Extensions } from "./config";
import { dateError } from "./dates";
import { OpensslInvocation, Refusal } from "./invocation";
import { certificateText, extensionsText, namesText, requestText, timeText } from "./print";
import { certificatesIn, TRUSTED } from "./trust";

const DAY = 86_400;
const REQ_FLAGS =
  "new nodes noenc noout text verify subject pubkey x509 batch utf8 sha256 sha384 sha512 newhdr";
const REQ_VALUES =
  "key keyout newkey subj out in config days addext extensions reqexts passout passin pkeyopt set_serial";

/** Used when no subject is specified. */
const SUBJECT_PROMPTS: readonly (readonly [string, string, string])[] = [
  ["C", "Country Name (2 letter code)", "AU"],
  ["ST", "State or Province Name (full name)", "Some-State"],
  ["L", "Locality Name (eg, city)", ""],
  ["O", "Organization Name (eg, company)", "Internet Widgits Pty Ltd"],
  ["OU", "Organizational Unit Name (eg, section)", ""],
  ["CN", "Common Name (e.g. server FQDN or YOUR name)", ""],
  ["emailAddress", "Email Address", ""],
];

function* promptSubject(io: ShellIo): Task<Subject> {
  io.err(
    "You are about to be asked to enter information that will be incorporated\ninto your certificate request.\n-----\n",
  );
  const subject: [string, string][] = [];
  for (const [type, question, defaults] of SUBJECT_PROMPTS) {
    io.err(`${question} [${defaults}]:`);
    const reply = (yield* io.input.line())?.trim() ?? "";
    const value = reply === "" ? defaults : reply;
    if (value !== "" && value !== ".") subject.push([type, value]);
  }
  return subject;
}

export function* req(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, REQ_FLAGS, REQ_VALUES);
  if (!invocation.has("new") && !invocation.has("newkey") && !invocation.has("x509"))
    return yield* showRequest(invocation);
  const config = readConfig(
    invocation.has("config") ? invocation.read(invocation.value("config") ?? "", "configuration") : "",
  );
  const key = keyFor(invocation);
  const subject = yield* subjectFor(invocation, config);
  const extensions = wantedExtensions(invocation, config);
  if (!invocation.has("x509")) {
    invocation.write(writeRequest({ subject, names: extensions.names }, key));
    return 0;
  }
  // Matches the `v3_ca` section of the system configuration.
  const defaults = { isAuthority: true, critical: [...extensions.critical, EXTENSIONS.constraints] };
  invocation.write(
    signCertificate(
      invocation,
      { subject, publicKey: key.publicKey, names: extensions.names },
      subject,
      key.publicKey,
      {
        ...extensions,
        ...(extensions.isAuthority === undefined && defaults),
      },
    ),
  );
  return 0;
}

function keyFor(invocation: OpensslInvocation): PrivateKey {
  const file = invocation.value("key");
  if (file !== undefined) return invocation.key(invocation.read(file, "private key"), file);
  const [, size = "2048"] = /^rsa:(\d+)$/.exec(invocation.value("newkey") ?? "") ?? [];
  const kind: KeyKind =
    invocation.value("newkey")?.startsWith("ec") === true ? "ec:prime256v1" : `rsa:${Number(size)}`;
  const key = invocation.newKey(kind);
  invocation.io.err("-----\n");
  if (invocation.has("keyout")) invocation.write(keyText(key), "keyout");
  else invocation.io.files.write(`${invocation.io.cwd}/privkey.pem`, keyText(key));
  return key;
}

function* subjectFor(invocation: OpensslInvocation, config: Config): Task<Subject> {
  const subjectArg = invocation.value("subj");
  if (subjectArg !== undefined) {
    const subject = parseSubject(subjectArg);
    if (subject !== undefined) return subject;
    throw new Refusal(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where ` +
        `characters may be escaped by \\. This name is not in that format: '${subjectArg}'`,
    );
  }
  const written = subjectOf(config);
  return written.length > 0 ? written : yield* promptSubject(invocation.io);
}

/** Merges the extensions from the config file and `-addext`, which takes precedence. */
function wantedExtensions(invocation: OpensslInvocation, config: Config): Extensions {
  const request = config.get("req");
  const section =
    invocation.value("extensions") ??
    invocation.value("reqexts") ??
    request?.get("req_extensions") ??
    request?.get("x509_extensions");
  const added = invocation.all("addext").map((text): [string, string] => {
    const at = text.indexOf("=");
    return [text.slice(0, at).trim(), text.slice(at + 1).trim()];
  });
  return extensionsOf(new Map([...(config.get(section ?? "") ?? []), ...added]), config);
}

function* showRequest(invocation: OpensslInvocation): Task<number> {
  const text = yield* invocation.input("certificate request");
  const request = readRequest(text);
  if (request === undefined) throw new Refusal("Unable to load X509 request");
  const { io } = invocation;
  if (invocation.has("verify")) io.err("Certificate request self-signature verify OK\n");
  if (invocation.has("text")) io.out(requestText(request.subject, request.publicKey, request.names));
  if (invocation.has("subject")) io.out(`subject=${subjectText(request.subject)}\n`);
  if (invocation.has("pubkey")) io.out(pemText("PUBLIC KEY", request.publicKey));
  if (!invocation.has("noout"))
    invocation.write(blockOf(text, "CERTIFICATE REQUEST", "NEW CERTIFICATE REQUEST"));
  return 0;
}

function blockOf(text: string, ...labels: readonly string[]): string {
  const found = findBlock(text, ...labels);
  return found === undefined ? "" : pemText(labels[0] ?? "", found.bytes);
}

/** Issues a certificate for a request. `signer` is the issuer's public key. */
export function signCertificate(
  invocation: OpensslInvocation,
  { subject, publicKey }: CertificateRequest,
  issuer: Subject,
  signer: Bytes,
  { names, usages, isAuthority, critical }: Extensions,
): string {
  const days = Number(invocation.value("days") ?? 30);
  if (!Number.isInteger(days) || days < -1 || days > 1_000_000)
    throw new Refusal(`${invocation.command}: Can't parse "${invocation.value("days")}" as a number`);
  const serialArg = invocation.value("set_serial");
  const serial =
    serialArg === undefined
      ? Array.from({ length: 20 }, (_, i) =>
          (i === 0 ? 1 + invocation.chance(127) : invocation.chance(256)).toString(16).padStart(2, "0"),
        ).join("")
      : evenHex(serialArg);
  return writeCertificate(
    {
      serial,
      issuer,
      subject,
      notBefore: invocation.now,
      notAfter: invocation.now + days * DAY,
      publicKey,
      isAuthority: isAuthority ?? false,
      usages: [...usages],
      names,
      critical,
    },
    signer,
  );
}

function evenHex(input: string): string {
  const number = /^(?:0x[\da-f]+|\d+)$/i.test(input) ? BigInt(input).toString(16) : "01";
  return number.padStart(number.length + (number.length % 2), "0");
}

const X509_FLAGS =
  "req noout text subject issuer dates startdate enddate serial fingerprint pubkey CAcreateserial " +
  "sha256 sha384 sha512 modulus email hash";
const X509_VALUES =
  "in out CA CAkey CAserial days extfile extensions signkey key set_serial checkend ext inform " +
  "outform nameopt certopt copy_extensions";

export function* x509(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, X509_FLAGS, X509_VALUES);
  if (invocation.has("req")) return yield* sign(invocation);
  const text = yield* invocation.input("certificate");
  const certificate = readCertificate(text);
  const found = findBlock(text, "CERTIFICATE");
  if (certificate === undefined || found === undefined)
    throw new Refusal(`Could not read certificate from ${invocation.value("in") ?? "<stdin>"}`);
  show(invocation, certificate, found.bytes);
  const limit = invocation.value("checkend");
  if (limit !== undefined) {
    const ends = certificate.notAfter < invocation.now + Number(limit);
    io.out(ends ? "Certificate will expire\n" : "Certificate will not expire\n");
    return ends ? 1 : 0;
  }
  if (!invocation.has("noout")) invocation.write(blockOf(text, "CERTIFICATE"));
  return 0;
}

function show(invocation: OpensslInvocation, certificate: Certificate, whole: Bytes): void {
  const { io } = invocation;
  const { subject, issuer, notBefore, notAfter, serial, publicKey, names } = certificate;
  const printers: readonly (readonly [string, () => string])[] = [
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
        invocation.value("ext") === "subjectAltName"
          ? `X509v3 Subject Alternative Name: \n    ${namesText(names)}`
          : extensionsText(certificate, "").trimEnd(),
    ],
  ];
  for (const [option, text] of printers) if (invocation.has(option)) io.out(`${text()}\n`);
}

/** `x509 -req`: signs a CSR with a CA key, or self-signs it. */
function* sign(invocation: OpensslInvocation): Task<number> {
  const request = readRequest(yield* invocation.input("certificate request input"));
  if (request === undefined) throw new Refusal("Unable to load certificate request input");
  const own = invocation.value("signkey") ?? invocation.value("key");
  const [authority, file] = [invocation.value("CA"), invocation.value("CAkey") ?? invocation.value("CA")];
  if (own === undefined && (authority === undefined || file === undefined))
    throw new Refusal("x509: We need a private key to sign with, use -key or -CAkey or -CA with private key");
  const config = readConfig(
    invocation.has("extfile") ? invocation.read(invocation.value("extfile") ?? "", "extensions") : "",
  );
  const section =
    config.get(invocation.value("extensions") ?? config.get("")?.get("extensions") ?? "") ??
    new Map<string, string>();
  const written = extensionsOf(section, config);
  const copied =
    invocation.value("copy_extensions")?.startsWith("copy") === true && written.names === NO_NAMES;
  const extensions = copied ? { ...written, names: request.names } : written;
  const key = invocation.key(invocation.read(own ?? file ?? "", "private key"), own ?? file ?? "");
  let issuer = request.subject;
  if (own === undefined && authority !== undefined) {
    const certificate = readCertificate(invocation.read(authority, "CA certificate"));
    if (certificate === undefined) throw new Refusal(`Could not read CA certificate from ${authority}`);
    if (certificate.publicKey.join() !== key.publicKey.join())
      throw new Refusal("x509: CA certificate and CA private key do not match");
    issuer = certificate.subject;
  }
  invocation.io.err(`Certificate request self-signature ok\nsubject=${subjectText(request.subject)}\n`);
  invocation.write(signCertificate(invocation, request, issuer, key.publicKey, extensions));
  return 0;
}

export function* verify(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "verbose", "CAfile");
  const named = invocation.has("CAfile")
    ? invocation.read(invocation.value("CAfile") ?? "", "certificates")
    : "";
  const authorities = certificatesIn(named + (io.files.read(TRUSTED) ?? "")).flatMap(
    (one) => readCertificate(one) ?? [],
  );
  let code = 0;
  for (const name of invocation.rest) {
    const text = invocation.read(name, "certificate file");
    const certificate = readCertificate(text);
    if (certificate === undefined) throw new Refusal(`Could not read certificate file from ${name}`);
    const isKnown = authorities.some(({ publicKey }) => isSignedBy(text, publicKey));
    const outOfDate = dateError(certificate, invocation.now);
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
