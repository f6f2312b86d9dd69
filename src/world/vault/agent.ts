/** `vault agent`: logs in with the pod's ServiceAccount and renders secrets into files from templates. */
import { SECOND, type Task } from "../kit/kernel";
import { FUNCTIONS, nothingSpent, parseTemplates, runTemplate, TemplateError } from "../kit/kubectl";
import { at, readJson, recordsIn, textIn } from "../kit/shared";
import type { ShellIo } from "../kit/shell";
import { requestVault, dataOf, isSuccessful, type Data } from "./client";

const TOKEN = "/var/run/secrets/kubernetes.io/serviceaccount/token";
const RETRY = 5 * SECOND;
/** The poll interval for secret changes. */
const REFRESH = 30 * SECOND;
const SECRET = /\bsecret\s+"([^"]+)"/g;

export function* agent(io: ShellIo): Task<number> {
  const file = /-config=(\S+)/.exec(io.args.join(" "))?.[1] ?? "";
  const config = readJson(io.files.read(file) ?? "");
  const address = textIn(at(config, "vault"), "address");
  const method = at(config, "auto_auth.method");
  const log = (level: string, line: string): void => io.out(`[${level}] agent.${line}\n`);
  for (;;) {
    const jwt = io.files.read(TOKEN) ?? "";
    const body = { role: textIn(at(method, "config"), "role"), jwt };
    log("INFO", "auth.handler: authenticating");
    const said = yield* requestVault(io, `${textIn(method, "mount_path")}/login`, {
      method: "PUT",
      body,
      address,
      token: "",
    });
    const token = textIn(said.body["auth"], "client_token");
    if (isSuccessful(said)) {
      log("INFO", "auth.handler: authentication successful, sending token to sinks");
      const isDone = yield* render(io, recordsIn(at(config, "template")), { address, token }, log);
      if (isDone && at(config, "exit_after_auth") === true) return 0;
      yield isDone ? REFRESH : RETRY;
    } else {
      log("ERROR", `auth.handler: error authenticating: error="${said.problem.trim()}" backoff=5s`);
      yield RETRY;
    }
  }
}

/** Renders all files. @returns whether all secrets were found */
function* render(
  io: ShellIo,
  templates: readonly Data[],
  who: { readonly address: string; readonly token: string },
  log: (level: string, line: string) => void,
): Task<boolean> {
  for (const template of templates) {
    const contents = textIn(template, "contents");
    const secrets = new Map<string, Data>();
    for (const [, path = ""] of contents.matchAll(SECRET)) {
      const said = yield* requestVault(io, path, who);
      if (!isSuccessful(said)) {
        log("WARN", `(view) vault.read(${path}): ${said.problem.trim()}`);
        return false;
      }
      secrets.set(path, { Data: dataOf(said) });
    }
    try {
      const functions = { ...FUNCTIONS, secret: ([path]: readonly unknown[]) => secrets.get(String(path)) };
      const parsed = parseTemplates(contents, new Set(Object.keys(functions)));
      const all = new Map(parsed.map((one) => [one.name, one]));
      const spent = nothingSpent();
      const text = runTemplate("output", {}, { functions, templates: all, missing: "default", spent });
      io.files.write(textIn(template, "destination"), text);
    } catch (e) {
      if (!(e instanceof TemplateError)) throw e;
      log("ERROR", `template: ${e.message}`);
      return false;
    }
  }
  return true;
}
