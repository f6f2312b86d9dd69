/** The HashiCorp Vault CLI, on the workstation and in Vault's pods. */
import { goText } from "../kit/api";
import type { Task } from "../kit/kernel";
import { sortedKeys } from "../kit/kubectl";
import { at, goFlags, isRecord, resolvePath, textIn, textsIn, type GoFlags } from "../kit/shared";
import { inColumns, readNamed, type ShellIo, type ShellProgram, type Tool } from "../kit/shell";
import { agent } from "./agent";
import { requestVault, dataOf, isSuccessful, tokenFile, type Data, type VaultResponse } from "./client";

/** The real CLI's flags for these commands. Most are ignored. */
const FLAGS = `accessor address= agent-address= allowed-managed-keys= allowed-response-headers=
  audit-non-hmac-request-keys= audit-non-hmac-response-keys= ca-cert= ca-path= cas= client-cert= client-key=
  consul-auto consul-service= default-lease-ttl= delegated-auth-accessors= description= detailed disable-redirects
  display-name= entity-alias= explicit-max-ttl= external-entropy-access f field= force force-no-cache format= header=
  id= identity-token-key= key-shares= key-threshold= listing-visibility= local max-lease-ttl= metadata= method= mfa=
  migrate mount= n= namespace= no-default-policy no-print no-store non-interactive ns= options= orphan
  output-curl-string output-policy passthrough-request-headers= path= period= pgp-keys= plugin-name= plugin-version=
  policy-override policy= recovery-pgp-keys= recovery-shares= recovery-threshold= remove-data= renewable reset role=
  root-token-pgp-key= seal-wrap snapshot-id= status stored-shares= t= tls-server-name= tls-skip-verify token-only
  token-type= trim-request-trailing-slashes ttl= type= unlock-key= use-limit= version= versions= wrap-ttl=`;

const keyed = (all: Data): string =>
  inColumns(
    [["Key", "Value"], ["---", "-----"], ...Object.entries(all).map(([key, value]) => [key, goText(value)])],
    4,
  );

/** Formats a heading such as `== Data ==` to the table's width. */
function heading(text: string, width: number): string {
  const line = "=".repeat(Math.max(2, Math.ceil((width - text.length - 2) / 2)));
  return `${line} ${text} ${line}\n`;
}

const section = (name: string, all: Data): string => {
  const table = keyed(all);
  return heading(name, table.indexOf("\n")) + table;
};

const sorted = (all: Data): Data => Object.fromEntries(sortedKeys(all).map((key) => [key, all[key]]));

function failed(io: ShellIo, what: string, said: VaultResponse): number {
  io.err(`Error ${what}: ${said.problem}\n`.replace(/\n\n$/, "\n"));
  return 2;
}

/** Prints a response as a table, JSON or a single field. */
function show(io: ShellIo, flags: GoFlags, all: Data, whole: unknown, table: string): number {
  const field = flags.value("field");
  if (field !== undefined) {
    if (!Object.hasOwn(all, field)) return io.printError(`Field "${field}" not present in secret`, 1);
    io.out(`${goText(all[field])}\n`);
  } else io.out(flags.value("format") === "json" ? `${JSON.stringify(whole, null, 2)}\n` : table);
  return 0;
}

/** `key=value`, `key=@FILE`, `key=-` */
function* pairsIn(io: ShellIo, words: readonly string[]): Task<Data> {
  const found: Record<string, unknown> = {};
  for (const word of words) {
    const at = word.indexOf("=");
    const value = word.slice(at + 1);
    if (at < 0) continue;
    found[word.slice(0, at)] =
      value === "-"
        ? yield* io.input.rest()
        : value.startsWith("@")
          ? (readNamed(io, value.slice(1)) ?? "")
          : value;
  }
  return found;
}

const KV: Readonly<Record<string, (io: ShellIo, flags: GoFlags) => Task<number>>> = {
  *put(io, flags) {
    const [name = "", ...pairs] = placed(flags);
    const path = yield* pathOf(io, name);
    const body = yield* pairsIn(io, pairs);
    const said = yield* requestVault(io, path, {
      method: "PUT",
      body: path === name ? body : { data: body },
    });
    if (!isSuccessful(said)) return failed(io, `writing data to ${path}`, said);
    if (path === name) io.out(`Success! Data written to: ${name}\n`);
    else {
      const made = dataOf(said);
      const top = `${heading("Secret Path", path.length)}${path}\n\n`;
      return show(io, flags, made, said.body, top + section("Metadata", tidy(made)));
    }
    return 0;
  },
  *get(io, flags) {
    const [name = ""] = placed(flags);
    const path = yield* pathOf(io, name);
    const said = yield* requestVault(io, path);
    if (said.status === 404) return io.printError(`No value found at ${path}`, 2);
    if (!isSuccessful(said)) return failed(io, `reading ${path}`, said);
    const found = dataOf(said);
    if (path === name) return show(io, flags, found, said.body, section("Data", sorted(found)));
    const [inner, metadata] = [found["data"], found["metadata"]].map((one) => (isRecord(one) ? one : {}));
    const top = `${heading("Secret Path", path.length)}${path}\n\n${section("Metadata", tidy(metadata ?? {}))}\n`;
    return show(io, flags, inner ?? {}, said.body, top + section("Data", sorted(inner ?? {})));
  },
  *list(io, flags) {
    const path = yield* pathOf(io, placed(flags)[0] ?? "");
    return yield* listAt(io, flags, path.replace("/data", "/metadata"));
  },
  *delete(io, flags) {
    const path = yield* pathOf(io, placed(flags)[0] ?? "");
    const said = yield* requestVault(io, path, { method: "DELETE" });
    if (!isSuccessful(said)) return failed(io, `deleting ${path}`, said);
    io.out(`Success! Data deleted (if it existed) at: ${path}\n`);
    return 0;
  },
};

/** Resolves `-mount=secret hello` to `secret/hello`. */
const placed = ({ value, rest }: GoFlags): readonly string[] => {
  const mount = value("mount");
  return mount === undefined ? rest : [`${mount.replace(/\/$/, "")}/${rest[0] ?? ""}`, ...rest.slice(1)];
};

const tidy = (metadata: Data): Data =>
  Object.fromEntries(Object.entries(metadata).map(([key, value]) => [key, value === "" ? "n/a" : value]));

/** KV v2 secrets are stored under their mount's `data/` path. */
function* pathOf(io: ShellIo, name: string): Task<string> {
  const mounts = dataOf(yield* requestVault(io, "sys/mounts"));
  const isSecond = (mount: string): boolean => textIn(mounts[mount], "type") === "kv-v2";
  const known = Object.keys(mounts).find((mount) => `${name}/`.startsWith(mount));
  // If the token cannot list mounts, assume the default layout (KV version 2).
  const mount = known ?? `${name.split("/")[0]}/`;
  return known === undefined || isSecond(known)
    ? `${mount}data/${name.slice(mount.length)}`.replace(/\/$/, "")
    : name;
}

function* listAt(io: ShellIo, flags: GoFlags, path: string): Task<number> {
  const said = yield* requestVault(io, `${path}?list=true`);
  if (said.status === 404) return io.printError(`No value found at ${path}`, 2);
  if (!isSuccessful(said)) return failed(io, `listing ${path}`, said);
  const keys = textsIn(dataOf(said)["keys"]);
  return show(io, flags, {}, keys, `Keys\n----\n${keys.map((key) => `${key}\n`).join("")}`);
}

/** Shared implementation of `vault secrets` and `vault auth`. */
const mounting = (what: "secrets engine" | "auth method", place: string) =>
  function* run(io: ShellIo, flags: GoFlags): Task<number> {
    const [verb = "", type = ""] = flags.rest;
    if (verb === "list") {
      const rows = Object.entries(sorted(dataOf(yield* requestVault(io, place)))).map(([path, one]) => [
        path,
        textIn(one, "type"),
      ]);
      io.out(inColumns([["Path", "Type"], ["----", "----"], ...rows], 4));
      return 0;
    }
    const path = (flags.value("path") ?? type).replace(/\/$/, "");
    const isOn = verb === "enable";
    const body = { type, ...(flags.has("version") && { options: { version: flags.value("version") } }) };
    const said = yield* requestVault(
      io,
      `${place}/${path}`,
      isOn ? { method: "POST", body } : { method: "DELETE" },
    );
    if (!isSuccessful(said)) return failed(io, `${isOn ? "enabling" : "disabling"} ${what}`, said);
    const done = isOn
      ? `Enabled the ${type} ${what} at: ${path}/`
      : `Disabled the ${what} (if it existed) at: ${path}/`;
    io.out(`Success! ${what === "auth method" ? done.replace("the ", "") : done}\n`);
    return 0;
  };

function* status(io: ShellIo, flags: GoFlags): Task<number> {
  const said = yield* requestVault(io, "sys/seal-status");
  if (!isSuccessful(said)) return failed(io, "checking seal status", said);
  const { sealed, t, n, progress, version, storage_type: storage } = said.body;
  const rows = {
    "Seal Type": "shamir",
    Initialized: said.body["initialized"],
    Sealed: sealed,
    "Total Shares": n,
    Threshold: t,
    ...(sealed === true && { "Unseal Progress": `${String(progress)}/${String(t)}`, "Unseal Nonce": "n/a" }),
    Version: version,
    "Storage Type": storage,
    "HA Enabled": false,
  };
  show(io, flags, rows, said.body, keyed(rows));
  return sealed === true ? 2 : 0;
}

const COMMANDS: Readonly<Record<string, (io: ShellIo, flags: GoFlags) => Task<number>>> = {
  status,
  secrets: mounting("secrets engine", "sys/mounts"),
  auth: mounting("auth method", "sys/auth"),
  *kv(io, flags) {
    const [verb = "", ...rest] = flags.rest;
    const command = Object.hasOwn(KV, verb) ? KV[verb] : undefined;
    return command === undefined
      ? io.printError("Usage: vault kv <subcommand> [options] [args]\n\n  get, put, list, delete", 1)
      : yield* command(io, { ...flags, rest });
  },
  *operator(io, flags) {
    const [verb, key = ""] = flags.rest;
    if (verb === "unseal") {
      const said = yield* requestVault(io, "sys/unseal", { method: "PUT", body: { key } });
      if (!isSuccessful(said)) return failed(io, "unsealing", said);
      yield* status(io, flags);
      return 0;
    }
    const count = (name: string, usual: number): number => Number(flags.value(name) ?? usual);
    const body = { secret_shares: count("key-shares", 5), secret_threshold: count("key-threshold", 3) };
    const said = yield* requestVault(io, "sys/init", { method: "PUT", body });
    if (!isSuccessful(said)) return failed(io, "initializing", said);
    const keys = textsIn(said.body["keys_base64"]);
    const token = textIn(said.body, "root_token");
    const whole = { unseal_keys_b64: keys, unseal_threshold: body.secret_threshold, root_token: token };
    const lines = keys.map((one, i) => `Unseal Key ${i + 1}: ${one}\n`).join("");
    return show(io, flags, whole, whole, `${lines}\nInitial Root Token: ${token}\n`);
  },
  *login(io, { rest: [given] }) {
    if (given === undefined) io.out("Token (will be hidden): ");
    const token = given ?? (yield* io.input.line()) ?? "";
    const said = yield* requestVault(io, "auth/token/lookup-self", { token });
    if (!isSuccessful(said)) return failed(io, "authenticating", said);
    io.files.write(tokenFile(io), token);
    const all = { token, token_policies: dataOf(said)["policies"] };
    io.out(`Success! You are now authenticated. The token is stored in the token helper.\n\n${keyed(all)}`);
    return 0;
  },
  *token(io, flags) {
    const isNew = flags.rest[0] === "create";
    const body = { policies: (flags.value("policy") ?? "root").split(",") };
    const said = yield* isNew
      ? requestVault(io, "auth/token/create", { method: "POST", body })
      : requestVault(io, "auth/token/lookup-self");
    if (!isSuccessful(said)) return failed(io, "creating token", said);
    const token = textIn(said.body["auth"], "client_token");
    const all = isNew ? { token, token_policies: at(said.body, "auth.policies") } : dataOf(said);
    return show(io, flags, all, said.body, keyed(all));
  },
  *policy(io, { rest: [verb = "", name = "", file = ""] }) {
    if (verb === "write") {
      const policy = file === "-" ? yield* io.input.rest() : readNamed(io, resolvePath(io.cwd, file));
      if (policy === undefined) return 1;
      const said = yield* requestVault(io, `sys/policies/acl/${name}`, { method: "PUT", body: { policy } });
      if (!isSuccessful(said)) return failed(io, "uploading policy", said);
      io.out(`Success! Uploaded policy: ${name}\n`);
      return 0;
    }
    const said = yield* requestVault(io, `sys/policies/acl/${name}`);
    if (!isSuccessful(said)) return io.printError(`No policy named: ${name}`, 2);
    io.out(
      name === ""
        ? textsIn(dataOf(said)["keys"])
            .map((one) => `${one}\n`)
            .join("")
        : textIn(dataOf(said), "policy"),
    );
    return 0;
  },
  *write(io, flags) {
    const [path = "", ...pairs] = flags.rest;
    const said = yield* requestVault(io, path, { method: "PUT", body: yield* pairsIn(io, pairs) });
    if (!isSuccessful(said)) return failed(io, `writing data to ${path}`, said);
    const { auth } = said.body;
    if (!isRecord(auth)) io.out(`Success! Data written to: ${path}\n`);
    else {
      const all = { token: auth["client_token"], token_policies: auth["policies"] };
      return show(io, flags, all, said.body, keyed(all));
    }
    return 0;
  },
  *read(io, flags) {
    const [path = ""] = flags.rest;
    const said = yield* requestVault(io, path);
    if (said.status === 404) return io.printError(`No value found at ${path}`, 2);
    if (!isSuccessful(said)) return failed(io, `reading ${path}`, said);
    return show(io, flags, dataOf(said), said.body, keyed(dataOf(said)));
  },
  list: (io, flags) => listAt(io, flags, flags.rest[0] ?? ""),
  *version(io) {
    io.out("Vault v1.21.1\n");
    return 0;
  },
};

export const vault: ShellProgram = function* run(io) {
  const [verb = "", ...args] = io.args;
  if (verb === "server") return yield* io.run(["vault-server", ...args]);
  if (verb === "agent") return yield* agent(io);
  const command = Object.hasOwn(COMMANDS, verb.replace(/^--?/, ""))
    ? COMMANDS[verb.replace(/^--?/, "")]
    : undefined;
  if (command === undefined)
    return io.printError(`Usage: vault <command> [args]\n\n  ${Object.keys(COMMANDS).join(", ")}`, 127);
  return yield* command(io, goFlags(args, FLAGS, { oneDash: true }));
};

export const TOOLS: Readonly<Record<string, Tool>> = { vault: { run: vault } };
