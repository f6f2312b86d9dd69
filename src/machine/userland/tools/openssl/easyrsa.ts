/** easyrsa 3.0: manages a CA and its certificates in the `pki` folder. */
import { own } from "../../../../shared/data/own";
import { resolvePath } from "../../../../shared/text/path";
import { keyText } from "../../../../shared/pki/keys";
import type { Subject } from "../../../../shared/pki/names";
import { readCertificate } from "../../../../shared/pki/read-certificate";
import { requestText } from "../../../../shared/pki/request";
import type { Task } from "../../../kernel/task";
import type { ShellIo } from "../../shell/shell-io";
import { options, type Options } from "../options";
import { signCertificate } from "./certificates";
import { extensionsOf, type Extensions } from "./config";
import { OpensslInvocation, Refusal } from "./invocation";

const LONG = { batch: "b", "req-cn": "c", "subject-alt-name": "s", days: "d", "pki-dir": "p" };

interface CommandContext {
  readonly io: ShellIo;
  readonly flags: Options;
  readonly pki: string;
  readonly invocation: OpensslInvocation;
}

const extensions = (settings: Readonly<Record<string, string>>): Extensions =>
  extensionsOf(new Map(Object.entries(settings)), new Map());

function notice({ io, flags }: CommandContext, text: string): void {
  if (!flags.has("b")) io.out(`\n${text}\n\n`);
}

function* initPki(context: CommandContext): Task {
  const { io, flags, pki } = context;
  if (io.files.isFolder(pki) && !flags.has("b")) {
    io.out(`\nWARNING!!!\n\nYou are about to remove the EASYRSA_PKI at: ${pki}\n\n  Confirm removal: `);
    if ((yield* io.input.line())?.trim() !== "yes") throw new Refusal("Aborting without confirmation.");
  }
  if (io.files.isFolder(pki)) io.files.rmdir(pki);
  for (const name of ["private", "reqs"]) io.files.mkdir(`${pki}/${name}`);
  notice(
    context,
    `init-pki complete; you may now create a CA or requests.\nYour newly created PKI dir is: ${pki}`,
  );
}

function mustBeReady({ io, flags, pki }: CommandContext): void {
  if (!io.files.isFolder(`${pki}/private`))
    throw new Refusal("EASYRSA_PKI does not exist (perhaps you need to run init-pki)?");
  if (!flags.rest.includes("nopass")) throw new Refusal("Kubarium's keys have no pass phrases: add nopass");
}

function* buildCa(context: CommandContext): Task {
  const { io, flags, pki, invocation } = context;
  mustBeReady(context);
  if (io.files.isFile(`${pki}/ca.crt`))
    throw new Refusal("Unable to create a CA as you already seem to have one set up.");
  let name = flags.value("c") ?? "ChangeMe";
  if (!flags.has("b")) {
    io.err("Common Name (eg: your user, host, or server name) [Easy-RSA CA]:");
    name = (yield* io.input.line())?.trim() || "Easy-RSA CA";
  }
  const subject: Subject = [["CN", name]];
  const key = invocation.newKey("rsa:2048");
  const may = extensions({ basicConstraints: "CA:true", keyUsage: "cRLSign, keyCertSign" });
  const request = { subject, publicKey: key.publicKey, names: may.names };
  io.files.write(`${pki}/ca.crt`, signCertificate(invocation, request, subject, key.publicKey, may));
  io.files.write(`${pki}/private/ca.key`, keyText(key));
  io.files.mkdir(`${pki}/issued`);
  notice(
    context,
    "CA creation complete and you may now import and sign cert requests.\n" +
      `Your new CA certificate file for publishing is at:\n${pki}/ca.crt`,
  );
}

/** Generates a key, a CSR and a signed certificate. */
const buildFull = (extendedKeyUsage: string, keyUsage: string) =>
  function* build(context: CommandContext): Task {
    const { io, flags, pki, invocation } = context;
    mustBeReady(context);
    const authority = readCertificate(io.files.read(`${pki}/ca.crt`) ?? "");
    if (authority === undefined)
      throw new Refusal("Missing expected CA file: ca.crt (perhaps you need to run build-ca?)");
    const signer = invocation.key(invocation.read(`${pki}/private/ca.key`, "CA private key"), "ca.key");
    const name = flags.rest[1] ?? "";
    if (!flags.rest.slice(2).includes("nopass"))
      throw new Refusal("Error: didn't find a file base name as the first argument.");
    const paths = [
      `${pki}/reqs/${name}.req`,
      `${pki}/private/${name}.key`,
      `${pki}/issued/${name}.crt`,
    ] as const;
    const taken = paths.find((path) => io.files.isFile(path));
    if (taken !== undefined)
      throw new Refusal(`File already exists. Aborting build to avoid overwriting this file: ${taken}`);
    const may = extensions({ extendedKeyUsage, keyUsage, subjectAltName: flags.all("s").join(",") });
    const key = invocation.newKey("rsa:2048");
    const subject: Subject = [["CN", name]];
    const request = { subject, publicKey: key.publicKey, names: may.names };
    io.files.write(paths[2], signCertificate(invocation, request, authority.subject, signer.publicKey, may));
    io.files.write(paths[0], requestText(request, key));
    io.files.write(paths[1], keyText(key));
    io.err(`writing new private key to '${paths[1]}'\n-----\nSignature ok\n`);
  };

const COMMANDS: Readonly<Record<string, (context: CommandContext) => Task>> = {
  "init-pki": initPki,
  "build-ca": buildCa,
  "build-server-full": buildFull("serverAuth", "digitalSignature,keyEncipherment"),
  "build-client-full": buildFull("clientAuth", "digitalSignature"),
};

export function* easyrsa(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "b", values: "csdp", long: LONG });
  const command = own(COMMANDS, opts.rest[0] ?? "");
  try {
    if (opts.problem !== undefined) throw new Refusal(opts.problem);
    if (command === undefined) throw new Refusal(`Here: ${Object.keys(COMMANDS).join(", ")}`);
    const invocation = new OpensslInvocation(
      { ...io, args: ["easyrsa", "-days", opts.value("d") ?? "3650"] },
      "",
      "days",
    );
    yield* command({ io, flags: opts, pki: resolvePath(io.cwd, opts.value("p") ?? "pki"), invocation });
    return 0;
  } catch (e) {
    if (!(e instanceof Refusal)) throw e;
    io.err(`\nEasy-RSA error:\n\n${e.message}\n`);
    return 1;
  }
}
