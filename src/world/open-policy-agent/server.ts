/** Open Policy Agent's store and server (openpolicyagent.org, "REST API"). */
import type { ApiRequest } from "../kit/api";
import { at, readJson, textOrJson } from "../kit/shared";
import { Policy, RegoError } from "./rego/evaluate";
import { readModule } from "./rego/reader";
import { RegoSyntaxError, type Module } from "./rego/syntax";
import { isTooLarge, partOf, withPart } from "./rego/values";

export interface Store {
  readonly policies: Map<string, { readonly raw: string; readonly module: Module }>;
  data: unknown;
  /** Whether only Rego v1 is accepted. */
  readonly isStrict: boolean;
}

/** Maximum number of path segments. */
const DEEPEST = 100;

type OpaResponse = readonly [status: number, body?: unknown];

/** Stores a policy, or returns its syntax error. */
export function addPolicy(store: Store, id: string, raw: string): RegoSyntaxError | undefined {
  try {
    store.policies.set(id, { raw, module: readModule(raw, store.isStrict) });
    return undefined;
  } catch (e) {
    if (e instanceof RegoSyntaxError) return e;
    throw e;
  }
}

/** Evaluates the document at a path under `data`, including its rules. Policies in the same package are merged. */
function documentAt({ policies, data }: Store, path: readonly string[], input: unknown): unknown {
  const modules = new Map<string, Module>();
  for (const { module } of policies.values()) {
    const known = modules.get(module.name);
    const rules = new Map(known?.rules);
    for (const [name, more] of module.rules) rules.set(name, [...(rules.get(name) ?? []), ...more]);
    const imports = new Map([...(known?.imports ?? []), ...module.imports]);
    modules.set(module.name, { ...module, rules, imports });
  }
  const policy = new Policy([...modules.values()], input, data);
  let whole = data;
  for (const { name, rules } of modules.values())
    for (const rule of rules.keys()) {
      const place = [...name.split("."), rule];
      if (place.every((part, i) => part === (path[i] ?? part)))
        whole = withPart(whole, place, policy.evaluateRule(name, rule));
    }
  return path.reduce((part, key) => partOf(part, Array.isArray(part) ? Number(key) : key), whole);
}

function ofPolicies(store: Store, method: string, id: string, text: string): OpaResponse {
  const all = [...store.policies].map(([name, { raw }]) => ({ id: name, raw }));
  if (id === "") return method === "GET" ? [200, { result: all }] : [405];
  if (method === "PUT") {
    const wrong = addPolicy(store, id, text);
    if (wrong === undefined) return [200, {}];
    const error = {
      code: "rego_parse_error",
      message: wrong.message,
      location: { file: id, row: wrong.row },
    };
    const message = "error(s) occurred while compiling module(s)";
    return [400, { code: "invalid_parameter", message, errors: [error] }];
  }
  if (!store.policies.has(id))
    return [404, { code: "resource_not_found", message: `storage_not_found_error: policy id "${id}"` }];
  if (method === "DELETE" && store.policies.delete(id)) return [200, {}];
  return method === "GET" ? [200, { result: all.find((one) => one.id === id) }] : [405];
}

function ofData(store: Store, method: string, path: readonly string[], sent: unknown): OpaResponse {
  if (method === "GET" || method === "POST")
    return [200, { result: documentAt(store, path, at(sent, "input")) }];
  if (method !== "PUT" && method !== "DELETE") return [405];
  store.data = withPart(store.data, path, method === "PUT" ? sent : undefined) ?? {};
  return [204];
}

export function handleOpaRequest(
  store: Store,
  { method = "GET", path = "/", body = "" }: Partial<ApiRequest>,
): OpaResponse {
  const [version = "", what = "", ...rest] = path.replace(/\?.*/s, "").match(/[^/]+/g) ?? [];
  const [route, text] = [`${version}/${what}`, textOrJson(body)];
  if (route === "health/" || (route === "/" && method === "GET")) return [200, {}];
  if (route === "v1/policies") return ofPolicies(store, method, rest.join("/"), text);
  if ((route !== "v1/data" && route !== "/") || rest.length > DEEPEST) return [404, "404 page not found\n"];
  const sent = readJson(text);
  if (sent === undefined ? text !== "" || method === "PUT" : isTooLarge(sent))
    return [400, { code: "invalid_parameter", message: "body contains malformed input document" }];
  try {
    if (route === "v1/data") return ofData(store, method, rest, sent);
    // For webhooks, the request body is the input and the document is the response.
    const main = documentAt(store, ["system", "main"], sent);
    const message = "document missing or undefined: data.system.main";
    return main === undefined ? [404, { code: "undefined_document", message }] : [200, main];
  } catch (e) {
    if (!(e instanceof RegoError)) throw e;
    return [500, { code: "internal_error", message: e.message }];
  }
}
