/** What leads to pods that an operator would make: nobody runs one here, so nothing can be said of it. */
import { isRecord } from "../../shared/record";
import { findKind } from "../../sim/api/registry";
import { ingresses } from "../../sim/api/kinds/ingress";
import { services } from "../../sim/api/kinds/service";
import { compileLabelMap } from "../../sim/api/requests/selector";
import type { Ingress } from "../../sim/api/types";
import type { Fields } from "../../twin/reading/objects";
import type { Cluster } from "../../twin/repair/cluster";
import { templateOf } from "../../twin/repair/templates";
import { idOf } from "../input/manifests";

type Labels = Readonly<Record<string, string>>;

/** A custom object, which stands for what its operator would make. */
interface Order {
  readonly id: string;
  readonly title: string;
  readonly group: string;
  readonly namespace: string;
  readonly name: string;
  /** Those of its pods, where it describes them as a Deployment does. */
  readonly labels: Labels | undefined;
}

export function orderOf(one: Fields): readonly Order[] {
  const { apiVersion, kind, spec } = one;
  if (typeof apiVersion !== "string" || typeof kind !== "string" || findKind(apiVersion, kind)) return [];
  const [, namespace = "", name = ""] = idOf(one).split("/");
  const group = apiVersion.replace(/\/.*/, "");
  return [{ id: idOf(one), title: `${kind} ${name}`, group, namespace, name, labels: podLabelsIn(spec) }];
}

function podLabelsIn(spec: unknown): Labels | undefined {
  const { spec: ofPod, metadata } = isRecord(spec) && isRecord(spec["template"]) ? spec["template"] : {};
  if (!isRecord(ofPod) || !Array.isArray(ofPod["containers"])) return undefined;
  const labels = isRecord(metadata) && isRecord(metadata["labels"]) ? metadata["labels"] : {};
  return Object.fromEntries(Object.entries(labels).map(([key, value]) => [key, String(value)]));
}

/** Operators name what they make after the object, or label it with that name or under their own domain. */
const isNamedAfter = (text: string, { name }: Order): boolean => text === name || text.startsWith(`${name}-`);

const isLabelled = (selector: Labels, order: Order): boolean =>
  (order.labels !== undefined && compileLabelMap(selector).matches(order.labels)) ||
  Object.entries(selector).some(
    ([label, value]) =>
      isNamedAfter(value, order) ||
      (label.includes("/") && `.${order.group}`.endsWith(`.${label.replace(/\/.*/, "")}`)),
  );

export const backendsOf = ({ spec }: Ingress): readonly string[] =>
  [spec.defaultBackend, ...(spec.rules ?? []).flatMap(({ http }) => http?.paths.map((path) => path.backend))]
    .map((backend) => backend?.service?.name)
    .filter((name) => name !== undefined);

/** @returns ids of what has or leads to such pods, each with the custom object that stands for them */
export function operated(manifests: readonly Fields[], cluster: Cluster): ReadonlyMap<string, string> {
  const orders = manifests.flatMap(orderOf);
  const found = new Map(orders.flatMap(({ id, title, labels }) => (labels ? [[id, title] as const] : [])));
  if (orders.length === 0) return found;
  const makers = cluster.all.filter((one) => templateOf(one) !== undefined);
  const near = (where: string): typeof makers =>
    makers.filter(({ metadata: { namespace = "default" } }) => namespace === where);
  const orderIn = (namespace: string, isMeant: (order: Order) => boolean): Order | undefined => {
    // A workload of that name is who was meant: then its labels are wrong.
    const own = new Set(near(namespace).map(({ metadata }) => metadata.name));
    return orders.find((one) => one.namespace === namespace && !own.has(one.name) && isMeant(one));
  };
  for (const {
    kind,
    metadata,
    spec: { selector },
  } of cluster.of(services)) {
    const { namespace, name } = metadata;
    const selects = compileLabelMap(selector ?? {});
    if (!selector || near(namespace).some((one) => selects.matches(templateOf(one)?.metadata?.labels)))
      continue;
    const order = orderIn(namespace, (one) => isLabelled(selector, one));
    if (order !== undefined) found.set(`${kind}/${namespace}/${name}`, order.title);
  }
  for (const ingress of cluster.of(ingresses)) {
    const { namespace, name } = ingress.metadata;
    for (const backend of backendsOf(ingress)) {
      const title = cluster.has(services, namespace, backend)
        ? found.get(`Service/${namespace}/${backend}`)
        : orderIn(namespace, (one) => isNamedAfter(backend, one))?.title;
      if (title !== undefined) found.set(`Ingress/${namespace}/${name}`, title);
    }
  }
  return found;
}
