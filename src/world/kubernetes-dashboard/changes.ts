/** Turns the dashboard's form submissions into API requests. */
import { findByName, findKind } from "../kit/api";
import type { Task } from "../kit/kernel";
import { at, textIn } from "../kit/shared";
import { programs } from "../kit/shell";
import { pathOf, type Api, type Fields } from "./markup";

/** Non-numeric input is passed through for the API server to reject. */
const numberIn = (text = ""): number | string => (/^\d+$/.test(text) ? Number(text) : text);

/** Builds the objects for "Create from form". */
function appOf({ name = "", image, replicas, service, port, targetPort }: Fields): readonly object[] {
  const labels = { "k8s-app": name };
  const metadata = { name, labels };
  const template = { metadata, spec: { containers: [{ name, image }] } };
  const spec = { replicas: numberIn(replicas ?? "1"), selector: { matchLabels: labels }, template };
  const deployment = { apiVersion: "apps/v1", kind: "Deployment", metadata, spec };
  if (service !== "Internal" && service !== "External") return [deployment];
  const type = service === "External" ? "LoadBalancer" : "ClusterIP";
  const ports = [{ port: Number(port), targetPort: Number(targetPort) }];
  return [
    deployment,
    { apiVersion: "v1", kind: "Service", metadata, spec: { type, selector: labels, ports } },
  ];
}

function* create(api: Api, namespace: string, objects: readonly unknown[]): Task<string | undefined> {
  for (const body of objects) {
    const [version, named] = [textIn(body, "apiVersion"), textIn(body, "kind")];
    const kind = findKind(version, named);
    if (kind === undefined)
      return `Here the dashboard creates only the kinds of Kubernetes itself: not "${named}".`;
    const place = textIn(at(body, "metadata"), "namespace") || namespace;
    const { problem } = yield* api("POST", pathOf(kind, place), { body });
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** @returns an error message if the change was rejected */
export function* change(api: Api, query: Fields, fields: Fields): Task<string | undefined> {
  const { kind: named = "", namespace = "default", name = "" } = query;
  const objects: unknown[] = [];
  for (const text of (fields["yaml"] ?? "").replaceAll("\r\n", "\n").split(/^---\s*$/m)) {
    const read = programs.get().yaml.read(text);
    if (!read.ok) return read.error;
    if (read.value !== null && read.value !== undefined) objects.push(read.value);
  }
  if (fields["do"] === "deploy") return yield* create(api, namespace, appOf(fields));
  if (fields["do"] === "upload") return yield* create(api, namespace, objects);
  const kind = findByName(named);
  if (kind === undefined || name === "") return "Which object is meant?";
  const path = pathOf(kind, namespace, name);
  if (fields["do"] === "delete") return (yield* api("DELETE", path)).problem;
  if (fields["do"] === "update") return (yield* api("PUT", path, { body: objects[0] })).problem;
  if (fields["do"] !== "scale") return "What is to be done?";
  const body = { spec: { replicas: numberIn(fields["replicas"]) } };
  return (yield* api("PATCH", `${path}/scale`, { body, type: "application/merge-patch+json" })).problem;
}
