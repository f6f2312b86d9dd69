/** Vault's `/v1` API: secrets, policies and Kubernetes authentication. */
import { JSON_TYPE } from "../kit/responses";
import { decodeBase64Url, formatMicroTime } from "../kit/api";
import { versionOf, type ProgramResponse, type ProgramRequest, type Call } from "../kit/runtime";
import { at, isRecord, readJson, textIn, textsIn } from "../kit/shared";
import {
  change,
  give,
  submittedUnsealKeys,
  initialize,
  isOpen,
  newToken,
  stateOf,
  type State,
  type Version,
} from "./state";

type Data = Readonly<Record<string, unknown>>;

const NEWEST = "1.21.1";
const apiResponse = (body: object | undefined, status = 200): ProgramResponse => ({
  status: body === undefined ? 204 : status,
  headers: JSON_TYPE,
  body: body === undefined ? "" : JSON.stringify(body),
});
const refused = (status: number, ...errors: readonly string[]): ProgramResponse =>
  apiResponse({ errors }, status);
const data = (found: object): ProgramResponse => apiResponse({ data: found });

function bodyOf({ request }: ProgramRequest): Data {
  const body = isRecord(request) ? request["body"] : undefined;
  const read = typeof body === "string" ? readJson(body) : body;
  return isRecord(read) ? read : {};
}

function sealStatus(call: Call): Data {
  const { keys, threshold } = stateOf(call);
  return {
    type: "shamir",
    initialized: keys.length > 0,
    sealed: !isOpen(call),
    t: threshold,
    n: keys.length,
    progress: isOpen(call) ? 0 : submittedUnsealKeys(call).length,
    version: versionOf(call.context, NEWEST),
    storage_type: keys[0] === "dev" ? "inmem" : "file",
  };
}

/** Endpoints that need no token and work while sealed. */
function handleUnauthenticated(path: string, body: Data, call: Call): ProgramResponse | undefined {
  if (path === "sys/seal-status") return apiResponse(sealStatus(call));
  if (path === "sys/health") {
    const { initialized, sealed } = sealStatus(call);
    return apiResponse(
      { initialized, sealed, standby: false },
      initialized !== true ? 501 : sealed === true ? 503 : 200,
    );
  }
  if (path === "sys/init") {
    if (stateOf(call).keys.length > 0) return refused(400, "Vault is already initialized");
    const token = initialize(call, Number(body["secret_shares"] ?? 5), Number(body["secret_threshold"] ?? 3));
    const { keys } = stateOf(call);
    return apiResponse({ keys, keys_base64: keys, root_token: token });
  }
  if (path !== "sys/unseal") return isOpen(call) ? undefined : refused(503, "Vault is sealed");
  const key = textIn(body, "key");
  if (!stateOf(call).keys.includes(key)) return refused(400, "'key' must be a valid hex or base64 string");
  give(call, key);
  return apiResponse(sealStatus(call));
}

/** `path "secret/data/*" { capabilities = ["read"] }` */
const RULE = /path\s+"([^"]+)"\s*\{[^}]*?capabilities\s*=\s*\[([^\]]*)\]/g;

function fits(pattern: string, path: string): boolean {
  const plain = pattern.replaceAll(/[.?^$()[\]{}|\\]/g, String.raw`\$&`).replaceAll("+", "[^/]+");
  return new RegExp(`^${plain.replace(/\*$/, ".*")}$`).test(path);
}

function mayDo(
  { policies, tokens }: State,
  token: string,
  path: string,
  method: string,
  isList: boolean,
): boolean {
  const own = tokens[token] ?? [];
  if (own.includes("root")) return true;
  const wish = isList ? ["list"] : ({ GET: ["read"], DELETE: ["delete"] }[method] ?? ["create", "update"]);
  return own
    .flatMap((name) => [...(policies[name] ?? "").matchAll(RULE)])
    .some(
      ([, pattern = "", able = ""]) => fits(pattern, path) && wish.some((word) => able.includes(`"${word}"`)),
    );
}

/** Parses a ServiceAccount token's subject, `system:serviceaccount:NAMESPACE:NAME`. */
function accountIn(jwt: string): readonly [string, string] {
  const claims = readJson(decodeBase64Url(jwt.split(".")[1] ?? "") ?? "");
  const [, , namespace = "", name = ""] = textIn(claims, "sub").split(":");
  return [namespace, name];
}

const listed = (value: unknown): readonly string[] =>
  typeof value === "string" ? value.split(",") : textsIn(value);

function login(mount: string, body: Data, call: Call): ProgramResponse {
  const state = stateOf(call);
  const role = state.data[`auth/${mount}/role/${textIn(body, "role")}`];
  if (role === undefined) return refused(400, `invalid role name "${textIn(body, "role")}"`);
  const [namespace, name] = accountIn(textIn(body, "jwt"));
  const isBound = (key: string, value: string): boolean =>
    listed(role[key]).some((one) => one === "*" || one === value);
  if (!isBound("bound_service_account_names", name))
    return refused(403, "service account name not authorized");
  if (!isBound("bound_service_account_namespaces", namespace))
    return refused(403, "namespace not authorized");
  const policies = ["default", ...listed(role["policies"] ?? role["token_policies"])];
  const token = newToken(call);
  change(call, { tokens: { ...state.tokens, [token]: policies } });
  return apiResponse({ auth: { client_token: token, policies, lease_duration: 86_400, renewable: true } });
}

export function handleVaultRequest(asked: ProgramRequest, call: Call): ProgramResponse {
  const { method, headers, query } = asked;
  const path = asked.path.replace(/^\/v1\//, "").replace(/\/$/, "");
  const body = bodyOf(asked);
  if (!asked.path.startsWith("/v1/")) return { status: 307, headers: { location: "/ui/" }, body: "" };
  const open = handleUnauthenticated(path, body, call);
  if (open !== undefined) return open;
  const [, mount] = /^auth\/(.+)\/login$/.exec(path) ?? [];
  if (mount !== undefined) return login(mount, body, call);
  const token = headers["x-vault-token"] ?? (headers["authorization"] ?? "").replace(/^Bearer /, "");
  const isList = method === "LIST" || query["list"] === "true";
  if (!mayDo(stateOf(call), token, path, method, isList)) return refused(403, "permission denied");
  if (path === "auth/token/lookup-self")
    return data({ id: token, policies: stateOf(call).tokens[token] ?? [] });
  if (path === "auth/token/create") {
    const policies = textsIn(body["policies"]);
    const fresh = newToken(call);
    change(call, { tokens: { ...stateOf(call).tokens, [fresh]: policies } });
    return apiResponse({ auth: { client_token: fresh, policies } });
  }
  return (path.startsWith("sys/") ? system : secrets)({ path, method, isList, body }, call);
}

interface Wish {
  readonly path: string;
  readonly method: string;
  readonly isList: boolean;
  readonly body: Data;
}

/** Handles mounts, auth methods and policies. */
function system({ path, method, body }: Wish, call: Call): ProgramResponse {
  const state = stateOf(call);
  const [, kind = "", name = ""] = /^sys\/(mounts|auth|policies\/acl)\/?(.*)$/.exec(path) ?? [];
  const part = ({ mounts: "mounts", auth: "auth", "policies/acl": "policies" } as const)[kind];
  if (part === undefined) return refused(404, "unsupported path");
  const all = state[part];
  const key = part === "policies" ? name : `${name}/`;
  if (name === "")
    return part === "policies"
      ? data({ keys: Object.keys(all) })
      : data(Object.fromEntries(Object.entries(all).map(([where, type]) => [where, { type }])));
  if (method === "GET") return all[key] === undefined ? refused(404) : data({ name, policy: all[key] });
  const { [key]: known, ...others } = all;
  if (method === "DELETE") {
    change(call, { [part]: others });
    return apiResponse(undefined);
  }
  if (known !== undefined && part !== "policies") return refused(400, `path is already in use at ${key}`);
  const type = textIn(body, "type");
  const isSecond = type === "kv" && String(at(body, "options.version")) === "2";
  change(call, {
    [part]: { ...all, [key]: part === "policies" ? textIn(body, "policy") : isSecond ? "kv-v2" : type },
  });
  return apiResponse(undefined);
}

function secrets({ path, method, isList, body }: Wish, call: Call): ProgramResponse {
  const state = stateOf(call);
  const found = Object.entries({
    ...state.mounts,
    ...Object.fromEntries(Object.keys(state.auth).map((a) => [`auth/${a}`, ""])),
  }).find(([where]) => `${path}/`.startsWith(where));
  if (found === undefined) return refused(404, `no handler for route "${path}". route entry not found.`);
  const [mount, type] = found;
  if (type !== "kv-v2") {
    if (isList) return keysBelow(Object.keys(state.data), `${path}/`);
    if (method === "GET") return state.data[path] === undefined ? refused(404) : data(state.data[path]);
    const { [path]: _gone, ...others } = state.data;
    change(call, { data: method === "DELETE" ? others : { ...others, [path]: body } });
    return apiResponse(undefined);
  }
  const [, view, name = ""] = /^(data|metadata|delete)\/?(.*)$/.exec(path.slice(mount.length)) ?? [];
  const key = mount + name;
  const versions = state.versions[key] ?? [];
  if (isList) return keysBelow(Object.keys(state.versions), name === "" ? mount : `${key}/`);
  if (view === "metadata" && method === "DELETE") {
    const { [key]: _gone, ...others } = state.versions;
    change(call, { versions: others });
    return apiResponse(undefined);
  }
  const now = formatMicroTime(call.process.wallTime);
  const last = versions.at(-1);
  if (method === "GET") return last === undefined || last.data === null ? refused(404) : data(last);
  const isGone = method === "DELETE";
  const metadata = {
    created_time: isGone ? last?.metadata["created_time"] : now,
    custom_metadata: null,
    deletion_time: isGone ? now : "",
    destroyed: false,
    version: isGone ? versions.length : versions.length + 1,
  };
  const given = body["data"];
  const next: Version = { data: !isGone && isRecord(given) ? given : null, metadata };
  change(call, {
    versions: { ...state.versions, [key]: [...(isGone ? versions.slice(0, -1) : versions), next] },
  });
  return isGone ? apiResponse(undefined) : data(metadata);
}

function keysBelow(all: readonly string[], folder: string): ProgramResponse {
  const below = all.filter((one) => one.startsWith(folder)).map((one) => one.slice(folder.length));
  const keys = [...new Set(below.map((one) => one.replace(/\/.*$/, "/")))];
  return keys.length === 0 ? refused(404) : data({ keys });
}
