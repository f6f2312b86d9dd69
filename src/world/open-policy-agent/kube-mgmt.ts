/** kube-mgmt: loads ConfigMap policies and replicates cluster objects into the OPA in its pod. */
import { configMaps, objectKey, resources, type ApiObject, type ConfigMap } from "../kit/api";
import { Informer, type RestClient } from "../kit/client";
import { follow } from "../kit/custom-kinds";
import { flagOf } from "../kit/flags";
import { SECOND, type Task } from "../kit/kernel";
import { namesOf, versionOf, type Call } from "../kit/runtime";
import { jsonOrText, textOrJson } from "../kit/shared";
import { fetchUrl, parseUrl } from "../kit/shell";

const PREFIX = "openpolicyagent.org";

/** Values of a repeatable, comma-separated flag. */
const listed = ({ words }: Call, flag: string): readonly string[] =>
  words.flatMap(
    (word, i) => flagOf([word, words[i + 1]?.replace(/^-.*/s, "") ?? ""], flag)?.split(",") ?? [],
  );

export function* manage(client: RestClient, call: Call): Task {
  // Older versions load all ConfigMaps in the configured namespaces, plus labeled ones from any namespace.
  const isNew = Number.parseInt(versionOf(call.context, "9.0.0")) >= 7;
  const named = listed(call, isNew ? "namespaces" : "policies");
  const namespaces = isNew || named.length > 0 ? named : ["opa"];
  const needsBoth = isNew || listed(call, "require-policy-label").some((value) => value !== "false");
  const watched = needsBoth && !namespaces.includes("*") ? namespaces : [undefined];
  const note = `${PREFIX}/${isNew ? "kube-mgmt" : "policy"}-status`;
  const maps = watched.map((namespace) => new Informer(client, configMaps, { namespace }));
  for (const informer of maps) informer.start(call.process);
  const copied = new Set([...listed(call, "replicate"), ...listed(call, "replicate-cluster")]);
  const copies = resources
    .filter(({ apiVersion, resource }) => copied.has(`${apiVersion}/${resource}`))
    .map((def) => follow(client, def));
  const [base = "http://localhost:8181/v1"] = listed(call, "opa-url");
  const [home = "kubernetes"] = listed(call, "replicate-path");
  /** The content last sent to OPA and any resulting error, by path. */
  const sent = new Map<string, { readonly what: unknown; readonly error: unknown }>();
  const noted = new WeakSet<ConfigMap>();
  function* send(path: string, what: string | ApiObject | undefined): Task {
    const url = parseUrl(`${base}/${path}`);
    if (url === undefined || sent.get(path)?.what === what) return;
    const request =
      what === undefined ? { url, method: "DELETE" } : { url, method: "PUT", body: textOrJson(what) };
    const said = yield* fetchUrl(call.process, request, {
      names: namesOf(call),
      timeout: 10 * SECOND,
      trust: "anybody",
    });
    if (!said.ok) return;
    if (what === undefined) sent.delete(path);
    else sent.set(path, { what, error: said.status < 300 ? undefined : jsonOrText(said.body) });
  }
  for (; ; yield SECOND) {
    const gone = new Set(sent.keys());
    for (const informer of copies)
      for (const object of informer.list()) {
        const path = `data/${home}/${informer.def.resource}/${objectKey(object)}`;
        gone.delete(path);
        yield* send(path, object);
      }
    for (const map of maps.flatMap((informer) => informer.list())) {
      const { namespace, name, labels, annotations } = map.metadata;
      if (labels?.[`${PREFIX}/policy`] !== "rego" && (needsBoth || !namespaces.includes(namespace))) continue;
      const parts = Object.entries(map.data ?? {}).map(
        ([key, text]) => [`policies/${objectKey(map)}/${key}`, text] as const,
      );
      for (const [path, text] of parts) {
        gone.delete(path);
        yield* send(path, text);
      }
      if (noted.has(map) || parts.some(([path, text]) => sent.get(path)?.what !== text)) continue;
      noted.add(map);
      const error = parts.map(([path]) => sent.get(path)?.error).find((one) => one !== undefined);
      const status = JSON.stringify({ status: error === undefined ? "ok" : "error", error });
      const body = { metadata: { annotations: { [note]: status } } };
      if (annotations?.[note] !== status)
        yield* client.patch(configMaps, namespace, name, { type: "strategic", body });
    }
    for (const path of gone) yield* send(path, undefined);
  }
}
