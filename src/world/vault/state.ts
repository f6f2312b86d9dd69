/** Vault's state, on disk or (in dev mode) in memory. Submitted unseal keys do not survive a restart. */
import { encodeBase64 } from "../kit/api";
import type { Call } from "../kit/runtime";
import { isRecord, longHash, readJson } from "../kit/shared";

const DISK = "/vault/data/core/_state";
const MEMORY = "/tmp/.vault-dev";
const UNSEAL_KEYS_FILE = "/tmp/.vault-unseal";

/** A version of a KV v2 secret. Other secrets store only their data. */
export interface Version {
  readonly data: Readonly<Record<string, unknown>> | null;
  readonly metadata: Readonly<Record<string, unknown>>;
}

export interface State {
  readonly keys: readonly string[];
  readonly threshold: number;
  /** Mount types, such as `kv-v2` or `kubernetes`, keyed by path with a trailing slash. */
  readonly mounts: Readonly<Record<string, string>>;
  readonly auth: Readonly<Record<string, string>>;
  readonly policies: Readonly<Record<string, string>>;
  /** All other stored data, by path. */
  readonly data: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly versions: Readonly<Record<string, readonly Version[]>>;
  /** The policies of each token. */
  readonly tokens: Readonly<Record<string, readonly string[]>>;
}

const EMPTY: State = {
  keys: [],
  threshold: 0,
  mounts: { "cubbyhole/": "cubbyhole", "identity/": "identity", "sys/": "system" },
  auth: { "token/": "token" },
  policies: { default: "", root: "" },
  data: {},
  versions: {},
  tokens: {},
};

const isState = (value: unknown): value is State => isRecord(value) && isRecord(value["tokens"]);

export function stateOf({ files }: Call): State {
  const known = readJson(files.read(MEMORY) ?? files.read(DISK) ?? "");
  return isState(known) ? known : EMPTY;
}

export function change(call: Call, part: Partial<State>): void {
  const path = call.files.isFile(MEMORY) ? MEMORY : DISK;
  call.files.write(path, JSON.stringify({ ...stateOf(call), ...part }));
}

export const submittedUnsealKeys = ({ files }: Call): readonly string[] =>
  (files.read(UNSEAL_KEYS_FILE) ?? "").split("\n").filter((line) => line !== "");

export const give = (call: Call, key: string): void =>
  call.files.write(UNSEAL_KEYS_FILE, [...new Set([...submittedUnsealKeys(call), key])].join("\n"));

export const isOpen = (call: Call): boolean => {
  const { keys, threshold } = stateOf(call);
  return keys.length > 0 && submittedUnsealKeys(call).length >= threshold;
};

const secret = ({ context }: Call, name: string): string =>
  encodeBase64(longHash(`${context.sandbox.podUid}/${name}`, 4));

export const newToken = (call: Call): string => {
  const count = Object.keys(stateOf(call).tokens).length;
  return `hvs.${longHash(`${call.context.sandbox.podUid}/token-${count}`, 3)}`;
};

/** Generates the unseal keys. @returns the root token */
export function initialize(call: Call, shares: number, threshold: number): string {
  const token = newToken(call);
  const keys = Array.from({ length: shares }, (_, i) => secret(call, `key-${i}`));
  change(call, { keys, threshold, tokens: { [token]: ["root"] } });
  return token;
}

/** Starts in dev mode: unsealed, in memory and with a KV mount. @returns the root token */
export function begin(call: Call, root: string | undefined): string {
  const token = root ?? newToken(call);
  const mounts = { ...EMPTY.mounts, "secret/": "kv-v2" };
  const state = { ...EMPTY, keys: ["dev"], threshold: 1, mounts, tokens: { [token]: ["root"] } };
  call.files.write(MEMORY, JSON.stringify(state));
  give(call, "dev");
  return token;
}
