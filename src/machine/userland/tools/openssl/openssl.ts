/** `openssl` 3 for simulated keys, CSRs and certificates. */
import { decodeBytes, encodeBytes, fromUtf8, utf8 } from "../../../../shared/encoding/base64";
import type { Bytes } from "../../../../shared/pki/der";
import { keyText, type KeyKind } from "../../../../shared/pki/keys";
import { pemText } from "../../../../shared/pki/pem";
import { SUMS } from "../sums";
import type { Task } from "../../../kernel/task";
import type { ShellIo, ShellProgram } from "../../shell/shell-io";
import { req, verify, x509 } from "./certificates";
import { client } from "./client";
import { OpensslInvocation, Refusal } from "./invocation";
import { publicKeyText } from "./print";

const MAX_BITS = 16_384;
const CURVES: Readonly<Record<string, KeyKind>> = {
  prime256v1: "ec:prime256v1",
  "P-256": "ec:prime256v1",
  secp384r1: "ec:secp384r1",
  "P-384": "ec:secp384r1",
  secp521r1: "ec:secp521r1",
  "P-521": "ec:secp521r1",
};

function rsaKind(text: string, command: string): KeyKind {
  const size = Number(text);
  if (!Number.isInteger(size) || size < 512 || size > MAX_BITS)
    throw new Refusal(`${command}: Can't parse "${text}" as a number of bits`);
  return `rsa:${size}`;
}

function curve(name: string): KeyKind {
  const kind = Object.hasOwn(CURVES, name) ? CURVES[name] : undefined;
  if (kind === undefined) throw new Refusal(`unknown curve name (${name})`);
  return kind;
}

function* genrsa(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "traditional verbose aes256 des3 F4", "out passout");
  invocation.write(keyText(invocation.newKey(rsaKind(invocation.rest[0] ?? "2048", "genrsa"))));
  return 0;
}

function* genpkey(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "quiet text", "algorithm out pkeyopt outform pass");
  const option = (name: string): string | undefined =>
    invocation
      .all("pkeyopt")
      .find((one) => one.startsWith(`${name}:`))
      ?.slice(name.length + 1);
  const algorithm = (invocation.value("algorithm") ?? "").toUpperCase();
  if (algorithm !== "RSA" && algorithm !== "EC")
    throw new Refusal(
      algorithm === ""
        ? "genpkey: No algorithm given"
        : `Error initializing ${algorithm} context: this world has RSA and EC`,
    );
  const kind =
    algorithm === "RSA"
      ? rsaKind(option("rsa_keygen_bits") ?? "2048", "genpkey")
      : curve(option("ec_paramgen_curve") ?? "P-256");
  invocation.write(keyText(invocation.newKey(kind)));
  return 0;
}

function* ecparam(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "genkey noout list_curves", "name out");
  if (invocation.has("list_curves"))
    io.out(
      "  secp384r1 : NIST/SECG curve over a 384 bit prime field\n" +
        "  secp521r1 : NIST/SECG curve over a 521 bit prime field\n" +
        "  prime256v1: X9.62/SECG curve over a 256 bit prime field\n",
    );
  else invocation.write(keyText(invocation.newKey(curve(invocation.value("name") ?? ""))));
  return 0;
}

/** `rsa`, `ec` and `pkey`: prints a private key or its public key. */
function* key(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(
    io,
    "check pubout noout text pubin modulus",
    "in out passin passout outform",
  );
  const text = yield* invocation.input("private key");
  if (invocation.has("pubin")) return publicKey(invocation, text);
  const found = invocation.key(text, invocation.value("in") ?? "<stdin>");
  if (invocation.has("check")) io.out(invocation.command === "rsa" ? "RSA key ok\n" : "Key is valid\n");
  if (invocation.has("text"))
    io.out(publicKeyText(found.publicKey, "").replace(/^.*\n {4}Public-Key/, "Private-Key"));
  if (invocation.has("noout")) return 0;
  if (invocation.command !== "pkey") io.err(`writing ${invocation.command.toUpperCase()} key\n`);
  if (invocation.has("pubout")) writePublic(invocation, found.publicKey);
  else invocation.write(keyText(found));
  return 0;
}

/** Writes a public key. Binary DER output uses one character per byte. */
const writePublic = (invocation: OpensslInvocation, key: Bytes): void =>
  invocation.write(
    invocation.value("outform")?.toLowerCase() === "der"
      ? String.fromCharCode(...key)
      : pemText("PUBLIC KEY", key),
  );

function publicKey(invocation: OpensslInvocation, text: string): number {
  const [, body = ""] = /-BEGIN PUBLIC KEY-+\n([^-]+)-/.exec(text) ?? [];
  const found = decodeBytes(body.replaceAll("\n", ""));
  if (found === undefined || found.length === 0)
    throw new Refusal(`Could not read public key from ${invocation.value("in") ?? "<stdin>"}`);
  if (invocation.has("text")) invocation.io.out(publicKeyText([...found], ""));
  if (invocation.has("noout")) return 0;
  if (invocation.command !== "pkey") invocation.io.err(`writing ${invocation.command.toUpperCase()} key\n`);
  writePublic(invocation, [...found]);
  return 0;
}

function* base64(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "d e A base64 a", "in out");
  const text = yield* invocation.input("input");
  if (invocation.has("d")) {
    const bytes = decodeBytes(text.replaceAll(/\s/g, ""));
    if (bytes === undefined) throw new Refusal("error reading input file");
    invocation.write(fromUtf8(bytes) ?? String.fromCharCode(...bytes));
    return 0;
  }
  const plain = encodeBytes(utf8(text));
  invocation.write(invocation.has("A") ? plain : `${plain.replace(/.{64}(?=.)/g, "$&\n")}\n`);
  return 0;
}

const MAX_BYTES = 1_000_000;

function* rand(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "hex base64", "out");
  const count = Number(invocation.rest[0]);
  if (!Number.isInteger(count) || count < 1 || count > MAX_BYTES)
    throw new Refusal("rand: Use -help for summary.");
  const bytes = Array.from({ length: count }, () => invocation.chance(256));
  if (invocation.has("hex"))
    invocation.write(`${bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("")}\n`);
  else if (invocation.has("base64"))
    invocation.write(`${encodeBytes(bytes).replace(/.{64}(?=.)/g, "$&\n")}\n`);
  else invocation.write(String.fromCharCode(...bytes));
  return 0;
}

function* dgst(io: ShellIo): Task<number> {
  const invocation = new OpensslInvocation(io, "md5 sha1 sha256 sha512 r hex", "out");
  const [file] = invocation.rest;
  const text = file === undefined ? yield* io.input.rest() : invocation.read(file, "input");
  // Detect DER by its leading SEQUENCE tag and long-form length.
  const bytes = /^0[\u0081\u0082]/.test(text) ? Array.from(text, (one) => one.charCodeAt(0)) : utf8(text);
  const name = /(?:^| -)(md5|sha\d+)\b/.exec(io.args.join(" "))?.[1] ?? "sha256";
  const sum = SUMS[name.replace(/\D+/, "")]?.(Uint8Array.from(bytes)) ?? "";
  const title = name.toUpperCase().replace(/(?=256|512)/, "2-");
  invocation.write(
    io.args.includes("-r") ? `${sum} *${file ?? "stdin"}\n` : `${title}(${file ?? "stdin"})= ${sum}\n`,
  );
  return 0;
}

const COMMANDS: Readonly<Record<string, ShellProgram>> = {
  genrsa,
  genpkey,
  ecparam,
  rsa: key,
  ec: key,
  pkey: key,
  req,
  x509,
  verify,
  base64,
  enc: base64,
  rand,
  dgst,
  s_client: client,
  md5: dgst,
  sha1: dgst,
  sha256: dgst,
  sha512: dgst,
  *version(io) {
    io.out("OpenSSL 3.5.4 30 Sep 2025 (Library: OpenSSL 3.5.4 30 Sep 2025)\n");
    return 0;
  },
};

export function* openssl(io: ShellIo): Task<number> {
  const [command = "help"] = io.args;
  const run = Object.hasOwn(COMMANDS, command) ? COMMANDS[command] : undefined;
  if (run === undefined) {
    if (command !== "help") io.err(`Invalid command '${command}'; type "help" for a list.\n`);
    else io.err(`Supported commands:\n${Object.keys(COMMANDS).join("  ")}\n`);
    return command === "help" ? 0 : 1;
  }
  try {
    return yield* run(io);
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    io.err(`${e.message}\n`);
    return 1;
  }
}
