/** Dashboard pages: resource tables, object details, pod logs and creation forms. */
import { findByName, type ResourceDefinition } from "../kit/api";
import { button, form } from "../kit/forms";
import type { Task } from "../kit/kernel";
import type { ProgramResponse } from "../kit/runtime";
import { at, escapeMarkup, isRecord, readJson, recordsIn, textIn } from "../kit/shared";
import { programs } from "../kit/shell";
import { addressOf, ALL, link, notice, page, pathOf, type Api, type Fields } from "./markup";

const WORKLOADS = "cronjobs daemonsets deployments jobs pods replicasets replicationcontrollers statefulsets";
const OTHERS =
  "ingresses ingressclasses services configmaps persistentvolumeclaims secrets storageclasses clusterrolebindings " +
  "clusterroles events namespaces networkpolicies nodes persistentvolumes rolebindings roles serviceaccounts";

const kindsOf = (names: string): readonly ResourceDefinition[] =>
  names.split(" ").flatMap((name) => findByName(name) ?? []);

const TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
/** Maximum number of list rows or log lines. */
const MAX_ITEMS = 100;

const titleOf = ({ kind, resource }: ResourceDefinition): string =>
  kind.slice(0, -1).replace(/(?<=[a-z])(?=[A-Z])/g, " ") + resource.slice(kind.length - 1);

/** @returns an empty string if there are no objects */
function* list(api: Api, kind: ResourceDefinition, namespace: string): Task<string> {
  const { text, problem } = yield* api("GET", `${pathOf(kind, namespace)}?limit=${MAX_ITEMS}`, {
    accept: TABLE,
  });
  const title = `<h2>${titleOf(kind)}</h2>\n`;
  if (problem !== undefined) return title + notice(problem);
  const table = readJson(text);
  const columns = recordsIn(at(table, "columnDefinitions"));
  const shown = [...columns.keys()].filter((i) => (columns[i]?.["priority"] ?? 0) === 0);
  const hasPlace = kind.namespaced && namespace === ALL;
  const rows = recordsIn(at(table, "rows")).map(({ cells, object }) => {
    const [name, place] = [
      textIn(at(object, "metadata"), "name"),
      textIn(at(object, "metadata"), "namespace"),
    ];
    const texts = shown.map((i) => String(Array.isArray(cells) ? cells[i] : ""));
    const to = { kind: kind.resource, namespace: place || namespace, name };
    const all = texts.map((one, i) => (i === 0 ? link(to, one) : escapeMarkup(one)));
    return `<tr><td>${[...(hasPlace ? [place] : []), ...all].join("<td>")}\n`;
  });
  const head = [...(hasPlace ? ["Namespace"] : []), ...shown.map((i) => textIn(columns[i], "name"))];
  const more =
    textIn(at(table, "metadata"), "continue") === "" ? "" : `<p>These are the first ${MAX_ITEMS}.</p>\n`;
  return rows.length === 0
    ? ""
    : `${title}<table>\n<tr><th>${head.join("<th>")}\n${rows.join("")}</table>\n${more}`;
}

function* one(api: Api, kind: ResourceDefinition, namespace: string, name: string): Task<string> {
  const path = pathOf(kind, namespace, name);
  const { text, problem } = yield* api("GET", path);
  const title = `<h2>${kind.kind} ${escapeMarkup(name)}</h2>\n`;
  const object = readJson(text);
  if (problem !== undefined || !isRecord(object)) return title + notice(problem);
  const here = addressOf({ kind: kind.resource, namespace, name });
  const replicas = Number(at(object["spec"], "replicas") ?? 0);
  const scale =
    '<label>Desired replicas <input name="replicas" type="number" min="0" required ' +
    `value="${replicas}"></label> `;
  const { metadata } = object;
  const plain = { ...object, metadata: { ...(isRecord(metadata) && metadata), managedFields: undefined } };
  const written = escapeMarkup(programs.get().yaml.write(plain));
  const yaml = `<textarea name="yaml" rows="20" aria-label="YAML">${written}</textarea>`;
  let logs = "";
  for (const container of kind.resource === "pods" ? recordsIn(at(object["spec"], "containers")) : []) {
    const named = textIn(container, "name");
    const log = yield* api("GET", `${path}/log?container=${named}&tailLines=${MAX_ITEMS}`, { accept: "*/*" });
    logs += `\n<h2>Logs from ${named}</h2>\n${notice(log.problem) || `<pre>${escapeMarkup(log.text)}</pre>`}`;
  }
  return (
    title +
    (kind.scale === undefined ? "" : form(here, scale + button("do", "scale", "Scale"))) +
    form(here, button("do", "delete", "Delete")) +
    form(here, `${yaml}<br>${button("do", "update", "Update")}`) +
    logs
  );
}

function creating(namespace: string): string {
  const here = addressOf({ namespace: namespace === ALL ? "default" : namespace });
  const field = (name: string, label: string, more: string): string =>
    `<p><label>${label} <input name="${name}" ${more}></label></p>`;
  const services = ["None", "Internal", "External"].map((one) => `<option>${one}`).join("");
  return (
    "<h2>Create from form</h2>\n" +
    form(
      here,
      field("name", "App name", "required") +
        field("image", "Container image", "required") +
        field("replicas", "Number of pods", 'type="number" value="1"') +
        `<p><label>Service <select name="service">${services}</select></label></p>` +
        field("port", "Port", 'type="number" value="80"') +
        field("targetPort", "Target port", 'type="number" value="80"') +
        button("do", "deploy", "Deploy"),
    ) +
    "<h2>Create from input</h2>\n" +
    form(
      here,
      `<textarea name="yaml" rows="12" aria-label="YAML"></textarea><br>${button("do", "upload", "Upload")}`,
    )
  );
}

function navigation(kind: string, namespace: string, namespaces: readonly string[]): string {
  const options = [...new Set([namespace, ...namespaces, ALL])].map(
    (name) => `<option value="${escapeMarkup(name)}">${name === ALL ? "All namespaces" : escapeMarkup(name)}`,
  );
  const links = (names: string): string =>
    kindsOf(names)
      .map((one) => link({ kind: one.resource, namespace }, titleOf(one)))
      .join(" ");
  return (
    `<form action="?"><input type="hidden" name="kind" value="${escapeMarkup(kind)}"><label>Namespace ` +
    `<select name="namespace">${options.join("")}</select></label> <button>Show</button> ` +
    `${link({ kind: "create", namespace }, "+ Create")}</form>\n` +
    `<b>${link({ namespace }, "Workloads")}</b> ${links(WORKLOADS)}\n` +
    `<details><summary>Services, config, storage, cluster</summary>${links(OTHERS)}</details>\n`
  );
}

/** @param problem the error from a rejected change */
export function* view(api: Api, query: Fields, problem: string | undefined): Task<ProgramResponse> {
  const { kind: asked = "", name = "" } = query;
  const namespace = query["namespace"] || "default";
  const known = recordsIn(at(readJson((yield* api("GET", "/api/v1/namespaces")).text), "items"));
  const kind = findByName(asked);
  let main = "";
  if (asked === "create") main = creating(namespace);
  else if (kind !== undefined && name !== "") main = yield* one(api, kind, namespace, name);
  else
    for (const each of kind === undefined ? kindsOf(WORKLOADS) : [kind])
      main += yield* list(api, each, namespace);
  const names = known.map(({ metadata }) => textIn(metadata, "name"));
  return page(
    navigation(asked, namespace, names),
    notice(problem) +
      (main || "<p>There is nothing to display here.</p>\n") +
      form("?", button("do", "logout", "Sign out")),
  );
}
