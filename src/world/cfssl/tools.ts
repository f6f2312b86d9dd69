/** `cfssl` and `cfssljson`: a certificate authority with JSON input and output. */
import {
  EPOCH_SECONDS,
  isIp,
  keyText,
  newKey,
  NO_NAMES,
  parseGoDuration,
  readCertificate,
  readKey,
  readRequest,
  requestText,
  writeCertificate,
  type AltNames,
  type KeyKind,
  type PrivateKey,
  type Subject,
} from "../kit/api";
import { SECOND, type Task } from "../kit/kernel";
import { GITHUB, type Release } from "../kit/releases";
import {
  goFlags,
  isRecord,
  parseJson,
  recordsIn,
  resolvePath,
  textIn,
  textsIn,
  type GoFlags,
} from "../kit/shared";
import type { ShellIo, ShellProgram, Tool } from "../kit/shell";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `address= aki= authkey= ca-bundle= ca-key= ca= cert= cn= config= crl= csr= csv= db-config= disable=
  domain= expiry= family= flavor= hostname= initca int-bundle= int-dir= intermediates= interval= ip= key= label= list
  loglevel= max-hosts= metadata= min-tls-version= mutual-tls-ca= mutual-tls-client-cert= mutual-tls-client-key=
  mutual-tls-cn= num-workers= password= path= pgp-name= pgp-private= port= profile= reason= remote= renewca
  responder-key= responder= responses= revoked-at= scanner= serial= status= timeout= tls-cert= tls-key=
  tls-remote-ca= usage=`;

type Fields = Readonly<Record<string, unknown>>;

const HOUR = 3600;
const YEAR = 365 * 24 * HOUR;
const CURVES: Readonly<Record<number, KeyKind>> = {
  256: "ec:prime256v1",
  384: "ec:secp384r1",
  521: "ec:secp521r1",
};

/** Aborts a command with this message. */
class Refusal extends Error {}

class CfsslInvocation {
  readonly io: ShellIo;
  readonly flags: GoFlags;

  constructor(io: ShellIo) {
    this.io = io;
    this.flags = goFlags(io.args.slice(1), FLAGS, { oneDash: true });
  }

  note(text: string): void {
    this.io.err(`[INFO] ${text}\n`);
  }

  /** Reads a file, or stdin for `-`. */
  *read(name: string | undefined): Task<string> {
    if (name === undefined || name === "-") return yield* this.io.input.rest();
    const text = this.io.files.read(resolvePath(this.io.cwd, name));
    if (text === undefined) throw new Refusal(`open ${name}: no such file or directory`);
    return text;
  }

  *json(name: string | undefined): Task<Fields> {
    try {
      const value: unknown = parseJson(yield* this.read(name));
      if (isRecord(value)) return value;
    } catch (e) {
      if (e instanceof Refusal) throw e;
    }
    throw new Refusal(`failed to parse ${name ?? "-"}: it is no JSON object`);
  }

  get now(): number {
    return EPOCH_SECONDS + Math.floor(this.io.process.wallTime / SECOND);
  }

  printJson(parts: Readonly<Record<string, string>>): number {
    this.io.out(`${JSON.stringify(parts)}\n`);
    return 0;
  }
}

function subjectOf(asked: Fields): Subject {
  const all = [...recordsIn(asked["names"]), { CN: textIn(asked, "CN") }];
  return ["C", "ST", "L", "O", "OU", "CN"].flatMap((type) =>
    all.flatMap((one) => {
      const text = textIn(one, type);
      return text === "" ? [] : [[type, text] as const];
    }),
  );
}

const namesOf = (hosts: readonly string[]): AltNames => ({
  ...NO_NAMES,
  dns: hosts.filter((host) => !isIp(host) && !host.includes("@")),
  ips: hosts.filter(isIp),
  emails: hosts.filter((host) => host.includes("@")),
});

function makeKey(invocation: CfsslInvocation, asked: Fields): PrivateKey {
  const { size = 256 } = isRecord(asked["key"]) ? asked["key"] : {};
  const algo = textIn(asked["key"], "algo") || "ecdsa";
  invocation.note("received CSR");
  invocation.note(`generating key: ${algo}-${Number(size)}`);
  const kind = algo === "rsa" ? (`rsa:${Number(size)}` as const) : CURVES[Number(size)];
  if (kind === undefined) throw new Refusal("invalid curve");
  const { kernel } = invocation.io.process;
  return newKey(kind, `cfssl ${kernel.rng("cfssl").below(1 << 30)}`);
}

interface Profile {
  readonly usages: readonly string[];
  readonly seconds: number;
  readonly isAuthority: boolean;
}

/** Reads the signing profile from the configuration. */
function* profileOf(invocation: CfsslInvocation): Task<Profile> {
  const file = invocation.flags.value("config");
  const { signing } = file === undefined ? {} : yield* invocation.json(file);
  const { default: usual, profiles } = isRecord(signing) ? signing : {};
  const name = invocation.flags.value("profile");
  const own = name === undefined || !isRecord(profiles) ? undefined : profiles[name];
  if (name !== undefined && file !== undefined && !isRecord(own))
    throw new Refusal(`{"code":5200,"message":"Invalid or unknown policy"}`);
  const said = { ...(isRecord(usual) && usual), ...(isRecord(own) && own) };
  const { usages, ca_constraint: ca } = said;
  return {
    usages: usages === undefined ? ["digital signature", "key encipherment", "server auth"] : textsIn(usages),
    seconds: Math.round((parseGoDuration(textIn(said, "expiry") || "8760h") ?? YEAR * SECOND) / SECOND),
    isAuthority: isRecord(ca) && ca["is_ca"] === true,
  };
}

/** Signs a CSR with the CA specified by the flags. */
function* signed(invocation: CfsslInvocation, csr: string): Task<string> {
  const request = readRequest(csr);
  if (request === undefined) throw new Refusal("failed to decode the certificate request");
  const authority = readCertificate(yield* invocation.read(invocation.flags.value("ca") ?? "ca.pem"));
  const key = readKey(yield* invocation.read(invocation.flags.value("ca-key") ?? "ca-key.pem"));
  if (authority === undefined || key === undefined)
    throw new Refusal("failed to load the authority's certificate or key");
  const { usages, seconds, isAuthority } = yield* profileOf(invocation);
  const hosts = invocation.flags.value("hostname")?.split(",");
  return write(invocation, { ...request, names: hosts === undefined ? request.names : namesOf(hosts) }, key, {
    issuer: authority.subject,
    usages: usages.map((usage) => (usage === "signing" ? "digital signature" : usage)),
    seconds,
    isAuthority,
  });
}

function write(
  invocation: CfsslInvocation,
  { subject, publicKey, names }: NonNullable<ReturnType<typeof readRequest>>,
  signer: PrivateKey,
  { issuer, usages, seconds, isAuthority }: Profile & { readonly issuer: Subject },
): string {
  const bytes = Array.from({ length: 20 }, (_, i) =>
    i === 0
      ? 1 + invocation.io.process.kernel.rng("cfssl").below(127)
      : invocation.io.process.kernel.rng("cfssl").below(256),
  );
  const serial = bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");
  invocation.note(`signed certificate with serial number ${BigInt(`0x${serial}`)}`);
  const { now } = invocation;
  const rest = { serial, issuer, subject, publicKey, isAuthority, usages, names };
  return writeCertificate({ ...rest, notBefore: now, notAfter: now + seconds }, signer.publicKey);
}

function* genkey(invocation: CfsslInvocation): Task<number> {
  const asked = yield* invocation.json(invocation.flags.rest[0]);
  invocation.note("generate received request");
  const key = makeKey(invocation, asked);
  const csr = requestText({ subject: subjectOf(asked), names: namesOf(textsIn(asked["hosts"])) }, key);
  invocation.note("encoded CSR");
  return invocation.printJson({ csr, key: keyText(key) });
}

function* gencert(invocation: CfsslInvocation): Task<number> {
  const asked = yield* invocation.json(invocation.flags.rest[0]);
  const isFirst = invocation.flags.has("initca");
  if (isFirst) invocation.note("generating a new CA key and certificate from CSR");
  invocation.note("generate received request");
  const key = makeKey(invocation, asked);
  const subject = subjectOf(asked);
  const names = namesOf(textsIn(asked["hosts"]));
  const csr = requestText({ subject, names }, key);
  invocation.note("encoded CSR");
  const expiry = textIn(asked["ca"], "expiry") || "43800h";
  const seconds = Math.round((parseGoDuration(expiry) ?? 5 * YEAR * SECOND) / SECOND);
  const own = { issuer: subject, usages: ["cert sign", "crl sign"], seconds, isAuthority: true };
  const cert = isFirst
    ? write(invocation, { subject, publicKey: key.publicKey, names }, key, own)
    : yield* signed(invocation, csr);
  return invocation.printJson({ cert, csr, key: keyText(key) });
}

function* sign(invocation: CfsslInvocation): Task<number> {
  const csr = yield* invocation.read(invocation.flags.rest[0]);
  return invocation.printJson({ cert: yield* signed(invocation, csr), csr });
}

const SIGNING = {
  signing: {
    default: { expiry: "168h" },
    profiles: {
      www: { expiry: "8760h", usages: ["signing", "key encipherment", "server auth"] },
      client: { expiry: "8760h", usages: ["signing", "key encipherment", "client auth"] },
    },
  },
};
const REQUEST = {
  CN: "example.net",
  hosts: ["example.net", "www.example.net"],
  key: { algo: "ecdsa", size: 256 },
  names: [{ C: "US", ST: "CA", L: "San Francisco" }],
};

const COMMANDS: Readonly<Record<string, (invocation: CfsslInvocation) => Task<number>>> = {
  genkey,
  gencert,
  sign,
  *"print-defaults"(invocation) {
    const shown = { config: SIGNING, csr: REQUEST }[invocation.flags.rest[0] ?? ""];
    invocation.io.out(
      shown === undefined ? "Default configurations: config, csr\n" : `${JSON.stringify(shown, null, 4)}\n`,
    );
    return shown === undefined ? 1 : 0;
  },
  *version(invocation) {
    invocation.io.out("Version: 1.6.5\nRuntime: go1.22.0\n");
    return 0;
  },
};

export const cfssl: ShellProgram = function* cfssl(io) {
  const [command = ""] = io.args;
  const run = Object.hasOwn(COMMANDS, command) ? COMMANDS[command] : undefined;
  if (run === undefined) {
    io.err(`Usage:\nAvailable commands:\n${Object.keys(COMMANDS).join("\n")}\n`);
    return 1;
  }
  try {
    return yield* run(new CfsslInvocation(io));
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    io.err(`${e.message}\n`);
    return 1;
  }
};

/** `cfssljson -bare server`: splits the JSON on stdin into files. */
export const cfssljson: ShellProgram = function* cfssljson(io) {
  const usage = "Here: cfssl ... | cfssljson -bare NAME";
  const name = goFlags(io.args, "bare f= stdout version", { oneDash: true }, usage).rest.at(-1) ?? "cert";
  const text = yield* io.input.rest();
  let parts: unknown;
  try {
    parts = parseJson(text);
  } catch {
    // Empty or invalid input is reported below.
  }
  if (!isRecord(parts)) return io.printError("Failed to parse input: unexpected end of JSON input");
  for (const [part, end] of Object.entries({ cert: ".pem", key: "-key.pem", csr: ".csr" }))
    if (typeof parts[part] === "string") io.files.write(resolvePath(io.cwd, name + end), parts[part]);
  return 0;
};

export const TOOLS: Readonly<Record<string, Tool>> = { cfssl: { run: cfssl }, cfssljson: { run: cfssljson } };

export const RELEASES: readonly Release[] = [
  { address: new RegExp(`${GITHUB}(?<name>cfssl(?:json)?)_[\\d.]+_linux_(?:amd|arm)64$`) },
];
