/**
 * The script that runs in the sandbox before the user's module. It defines `k8s` and `console`, and evaluates to the
 * methods that `Sandbox` calls. The user's code can alter built-ins, so the host validates all that it receives.
 */
export const PRELUDE = `(() => {
"use strict";
const { parse, stringify } = JSON;
const pending = new Map();
let host, module, seed, lastId = 0;

// A list whose owner or label is undefined must fail, not match every object.
const keepUndefined = (_, value) => value ?? null;
// The error is created at the call, so that a later failure reports the line of that call.
const send = (method, args, error = new Error(), id) =>
  parse(host(stringify({ method, args, id, stack: error.stack }, method === "list" ? keepUndefined : undefined)));
const unwrap = (reply, error) => {
  if (reply.error) throw Object.assign(error, reply.error);
  return reply.value;
};

const k8s = {};
for (const method of ["get", "list", "ownerRef"])
  k8s[method] = (...args) => {
    const error = Object.assign(new Error(), { method });
    return unwrap(send(method, args, error), error);
  };
for (const method of ["create", "update", "patch", "patchStatus", "delete", "bind"])
  k8s[method] = async (...args) => {
    const error = Object.assign(new Error(), { method }), id = ++lastId;
    const reply = send(method, args, error, id);
    return unwrap(reply.isPending ? await new Promise((resolve) => pending.set(id, resolve)) : reply, error);
  };
const methods = Object.keys(k8s).join(", ");
Object.setPrototypeOf(k8s, new Proxy({}, {
  get(base, name) {
    if (typeof name === "symbol" || name in base || name === "then" || name === "toJSON") return base[name];
    throw new TypeError("k8s." + name + " does not exist. The methods are: " + methods);
  },
}));

const members = "metadata spec status data length filter map find some every forEach slice sort toJSON";
for (const name of [...members.split(" "), Symbol.iterator])
  Object.defineProperty(Promise.prototype, name, {
    get() { throw new TypeError('this value is a promise. Is an "await" missing?'); },
  });

const collections = (_, value) => (value instanceof Set || value instanceof Map ? [...value] : value);
function format(value) {
  if (typeof value !== "object" || value instanceof Error) return String(value);
  try { return stringify(value, collections); } catch { return Object.prototype.toString.call(value); }
}
const log = (...values) => void send("log", [values.map(format).join(" ")]);
globalThis.console = { log, info: log, warn: log, error: log, debug: log };
globalThis.structuredClone = (value) => parse(stringify({ value })).value;
Math.random = () => {
  seed ^= seed << 13; seed ^= seed >>> 17; seed ^= seed << 5;
  return (seed >>> 0) / 4294967296;
};

return {
  connect(hostFunction) { host = hostFunction; },
  seed(text) { seed = Number(text) | 1; },
  load(exports) {
    module = exports;
    const hasReconcile = typeof module.reconcile === "function";
    return stringify({ watch: module.watch, hasReconcile, hasDefault: "default" in module });
  },
  async reconcile(request) {
    const { requeue, requeueAfter } = (await module.reconcile(parse(request), k8s)) ?? {};
    return stringify({ requeue, requeueAfter });
  },
  respond(text) {
    const { id, reply } = parse(text);
    pending.get(id)(reply);
    pending.delete(id);
  },
  describe: (error) =>
    stringify({ text: format(error), stack: error?.stack, reason: error?.reason, method: error?.method }),
};
})()`;
