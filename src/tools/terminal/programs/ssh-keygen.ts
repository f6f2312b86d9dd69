/** ssh-keygen and ssh-copy-id. Like all simulated keys, these contain only random bytes. */
import { sha256Bytes } from "../../../shared/encoding/digests";
import { decodeBytes, encodeBytes, utf8 } from "../../../shared/encoding/base64";
import { pemText } from "../../../shared/pki/pem";
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";
import { options } from "../../../machine/userland/tools/options";
import { shellLine } from "../../../shared/text/shell-word";

type Bytes = readonly number[];

const KINDS = ["ed25519", "rsa", "ecdsa"] as const;

/** Derives pseudorandom bytes from a seed. */
const noise = (seed: string, length: number): Bytes =>
  Array.from({ length: Math.ceil(length / 32) }, (_, i) => sha256Bytes(utf8(`${seed} ${i}`)))
    .flat()
    .slice(0, length);

/** Encodes a length-prefixed field in SSH wire format. */
const part = (bytes: Bytes): Bytes => {
  const { length } = bytes;
  return [length >>> 24, (length >>> 16) & 255, (length >>> 8) & 255, length & 255, ...bytes];
};
const words = (text: string): Bytes => part([...utf8(text)]);

function publicKey(kind: (typeof KINDS)[number], bits: number, seed: string): Bytes {
  if (kind === "ed25519") return [...words("ssh-ed25519"), ...part(noise(seed, 32))];
  if (kind === "rsa") {
    const [first = 0, ...rest] = noise(seed, bits / 8);
    return [...words("ssh-rsa"), ...part([1, 0, 1]), ...part([0, first | 128, ...rest])];
  }
  return [...words("ecdsa-sha2-nistp256"), ...words("nistp256"), ...part([4, ...noise(seed, 64)])];
}

const NAMES = { ed25519: "ssh-ed25519", rsa: "ssh-rsa", ecdsa: "ecdsa-sha2-nistp256" } as const;

/** The header that precedes the public key in a private key file. */
const PRIVATE: Bytes = [...utf8("openssh-key-v1\0"), ...words("none"), ...words("none")];

/** Extracts the base64 public key from a private key file. Returns undefined if the file is invalid. */
export function publicHalfOf(text = ""): string | undefined {
  const encoded = /-BEGIN OPENSSH PRIVATE KEY-+([^-]+)/.exec(text)?.[1] ?? "";
  const [, , high = 0, low = 0, ...rest] =
    decodeBytes(encoded.replaceAll(/\s/g, ""))?.slice(PRIVATE.length) ?? [];
  return rest.length === 0 ? undefined : encodeBytes(rest.slice(0, high * 256 + low));
}

const defaultKeyPath = ({ env }: ShellIo, kind: string): string =>
  `${env.get("HOME") ?? "/root"}/.ssh/id_${kind}`;

/** Returns the default identity file paths. */
export const defaultKeyPaths = (io: ShellIo): readonly string[] =>
  KINDS.map((kind) => defaultKeyPath(io, kind));

/** The size in bytes of an RSA public key, excluding the modulus. */
const RSA_FRAME = 23;

const fingerprint = (key: Bytes): string => `SHA256:${encodeBytes(sha256Bytes(key)).replace(/=+$/, "")}`;

/** `ssh-keygen -lf KEY`: prints the fingerprint, using the `.pub` file for a private key. */
function showFingerprint(io: ShellIo, name: string): number {
  const path = resolvePath(io.cwd, name);
  const text = io.files.read(`${path}.pub`) ?? io.files.read(path);
  if (text === undefined) return io.printError(`${name}: No such file or directory`, 255);
  const [type, encoded = "", ...comment] = text.trim().split(/\s+/);
  const [kind, key] = [KINDS.find((one) => NAMES[one] === type), decodeBytes(encoded)];
  if (kind === undefined || key === undefined) return io.printError(`${name} is not a public key file.`, 255);
  const bits = kind === "rsa" ? (key.length - RSA_FRAME) * 8 : 256;
  io.out(`${bits} ${fingerprint(key)} ${comment.join(" ") || "no comment"} (${kind.toUpperCase()})\n`);
  return 0;
}

export function* sshKeygen(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "ql", values: "tbfNC" });
  if (opts.problem !== undefined) return reportToolError(io, opts.problem);
  if (opts.has("l")) return showFingerprint(io, opts.value("f") ?? "");
  const kind = KINDS.find((one) => one === (opts.value("t") ?? "ed25519"));
  if (kind === undefined) return reportToolError(io, `unknown key type ${opts.value("t")}`);
  const bits = kind === "rsa" ? Number(opts.value("b") ?? 3072) : 256;
  if (!Number.isInteger(bits / 8) || bits > 16_384 || (kind === "rsa" && bits < 1024))
    return reportToolError(io, `Invalid ${kind.toUpperCase()} key length: ${opts.value("b")}`);
  const prompt = function* (question: string): Task<string> {
    io.out(question);
    return (yield* io.input.line()) ?? "";
  };
  const log = (line: string): void => {
    if (!opts.has("q")) io.out(`${line}\n`);
  };
  log(`Generating public/private ${kind} key pair.`);
  const { system } = io.place;
  const defaultPath = defaultKeyPath(io, kind);
  const fileName =
    opts.value("f") ?? (yield* prompt(`Enter file in which to save the key (${defaultPath}): `));
  const path = resolvePath(io.cwd, fileName === "" ? defaultPath : fileName);
  if (io.files.isFile(path)) {
    const reply = yield* prompt(`${path} already exists.\nOverwrite (y/n)? `);
    if (!/^y/i.test(reply)) return 1;
  }
  if (opts.value("N") === undefined) {
    yield* prompt("Enter passphrase (empty for no passphrase): ");
    yield* prompt("Enter same passphrase again: ");
  }
  const seed = `${system.hostname} ${path} ${io.process.now}`;
  const key = publicKey(kind, bits, seed);
  const comment = opts.value("C") ?? `${system.user.name}@${system.hostname}`;
  const secret = [...PRIVATE, ...part(key), ...noise(`${seed} d`, 96)];
  io.files.mkdir(path.slice(0, path.lastIndexOf("/")) || "/");
  io.files.write(path, pemText("OPENSSH PRIVATE KEY", secret));
  io.files.chmod?.(path, 0o600);
  io.files.write(`${path}.pub`, `${NAMES[kind]} ${encodeBytes(key)} ${comment}\n`);
  log(`Your identification has been saved in ${fileName === "" ? defaultPath : fileName}`);
  log(`Your public key has been saved in ${fileName === "" ? defaultPath : fileName}.pub`);
  log(`The key fingerprint is:`);
  log(`${fingerprint(key)} ${comment}`);
  return 0;
}

/** `ssh-copy-id -i KEY will@worker-1` */
export function* sshCopyId(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "f", values: "ipo" });
  const [destination] = opts.rest;
  if (opts.problem !== undefined || destination === undefined)
    return io.printError(
      "Usage: /usr/bin/ssh-copy-id [-f] [-i identity_file] [-p port] [-o ssh_option] [user@]hostname",
    );
  const log = (text: string): void => io.err(`/usr/bin/ssh-copy-id: ${text}\n`);
  const name =
    opts.value("i")?.replace(/\.pub$/, "") ??
    defaultKeyPaths(io).find((path) => io.files.isFile(`${path}.pub`));
  if (name === undefined) return (log("ERROR: No identities found"), 1);
  const key = io.files.read(resolvePath(io.cwd, `${name}.pub`))?.trim();
  if (key === undefined) return (log(`ERROR: failed to open ID file '${name}.pub': No such file`), 1);
  log(`INFO: Source of key(s) to be installed: "${name}.pub"`);
  const ssh = [
    "ssh",
    ...["p", "o"].flatMap((flag) => opts.all(flag).flatMap((value) => [`-${flag}`, value])),
  ];
  if (!opts.has("f")) {
    log("INFO: attempting to log in with the new key(s), to filter out any that are already installed");
    const attempt = [...ssh, "-oBatchMode=yes", "-oIdentitiesOnly=yes", "-i", name, destination, "exit"];
    const output = (yield* io.output(`${shellLine(attempt)} 2>&1`)).trim();
    if (output.startsWith("ssh:")) return (log(`ERROR: ${output}`), 1);
    if (!output.includes("Permission denied"))
      return (log("WARNING: All keys were skipped because they already exist on the remote system."), 0);
    log("INFO: 1 key(s) remain to be installed -- if you are prompted now it is to install the new keys");
  }
  const file = "~/.ssh/authorized_keys";
  const script = `mkdir -p ~/.ssh && echo ${shellLine([key])} >> ${file} && chmod 700 ~/.ssh && chmod 600 ${file}`;
  if ((yield* io.run([...ssh, destination, script])) !== 0) return 1;
  io.out(
    `\nNumber of key(s) added: 1\n\nNow try logging into the machine, with: "ssh '${destination}'"\n` +
      "and check to make sure that only the key(s) you wanted were added.\n\n",
  );
  return 0;
}
