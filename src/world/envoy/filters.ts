/** Applies route filters to requests and responses. */
import type { Filter } from "../kit/api";
import type { ProgramRequest } from "../kit/runtime";
import type { Entry } from "./table";

type Headers = Readonly<Record<string, string>>;
type Request = Pick<ProgramRequest, "text" | "path" | "headers">;
type Change = NonNullable<Filter["requestHeaderModifier"]>;

function changed(headers: Headers, { set = [], add = [], remove = [] }: Change): Headers {
  const next: Record<string, string> = { ...headers };
  for (const { name, value } of set) next[name.toLowerCase()] = value;
  for (const { name, value } of add) {
    const key = name.toLowerCase();
    next[key] = next[key] === undefined ? value : `${next[key]},${value}`;
  }
  for (const name of remove) delete next[name.toLowerCase()];
  return next;
}

/** Replaces the full path or only the matched prefix. */
function changedPath(
  { match }: Entry,
  path: string,
  change: NonNullable<Filter["urlRewrite"]>["path"],
): string {
  if (change === undefined) return path;
  if (change.type === "ReplaceFullPath") return change.replaceFullPath ?? "/";
  const matched = (match.path?.value ?? "/").replace(/\/$/, "");
  const rest = path.slice(matched.length);
  const start = (change.replacePrefixMatch ?? "/").replace(/\/$/, "");
  return `${start}${rest}` || "/";
}

/** Applies a rule's filters to the upstream request. */
export function filtered(entry: Entry, { text, path, headers }: Request): { text: string; headers: Headers } {
  const query = text.slice(path.length);
  let passed = path;
  let sent: Headers = headers;
  for (const { requestHeaderModifier, urlRewrite } of entry.filters) {
    if (requestHeaderModifier !== undefined) sent = changed(sent, requestHeaderModifier);
    if (urlRewrite === undefined) continue;
    passed = changedPath(entry, passed, urlRewrite.path);
    if (urlRewrite.hostname !== undefined)
      sent = changed(sent, { set: [{ name: "host", value: urlRewrite.hostname }] });
  }
  return { text: passed + query, headers: sent };
}

export function filterResponseHeaders({ filters }: Entry, headers: Headers): Headers {
  return filters.reduce(
    (all, { responseHeaderModifier: change }) => (change === undefined ? all : changed(all, change)),
    headers,
  );
}

/** The rule's redirect, if it has one. */
export function redirection(
  entry: Entry,
  { text, path, headers }: Request,
  scheme: "http" | "https",
): { readonly status: number; readonly to: string } | undefined {
  const found = entry.filters.find((filter) => filter.requestRedirect !== undefined)?.requestRedirect;
  if (found === undefined) return undefined;
  const to = found.scheme ?? scheme;
  const host = found.hostname ?? (headers["host"] ?? "").replace(/:\d+$/, "");
  const port = found.port === undefined || found.port === (to === "https" ? 443 : 80) ? "" : `:${found.port}`;
  const query = text.slice(path.length);
  return {
    status: found.statusCode ?? 302,
    to: `${to}://${host}${port}${changedPath(entry, path, found.path)}${query}`,
  };
}
