/** Finds objects that depend on pods which an operator would create. Operators do not run in a check. */
import { isRecord } from "../../../shared/data/record";
import { findKind } from "../../../kubernetes/api/registry";
import { ingresses } from "../../../kubernetes/api/kinds/ingress";
import { podDisruptionBudgets } from "../../../kubernetes/api/kinds/pod-disruption-budget";
import { services } from "../../../kubernetes/api/kinds/service";
import { compileLabelMap } from "../../../kubernetes/api/requests/selector";
import type { Ingress } from "../../../kubernetes/api/types";
import type { Fields } from "../../../engine/twin/reading/objects";
import type { TwinDraft } from "../../../engine/twin/repair/twin-draft";
import { templateOf } from "../../../engine/twin/repair/templates";
import { idOf } from "../input/manifests";
import { findPodCreator } from "./pod-creators";

type Labels = Readonly<Record<string, string>>;

interface CustomResource {
  readonly id: string;
  readonly title: string;
  readonly group: string;
  readonly namespace: string;
  readonly name: string;
  /** The labels of its pod template, if it has one. */
  readonly labels: Labels | undefined;
}

export function customResourceOf(one: Fields): readonly CustomResource[] {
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

/** Operators name their objects after the resource, or label them with its name or under their own domain. */
const isNamedAfter = (text: string, { name }: CustomResource): boolean =>
  text === name || text.startsWith(`${name}-`);

const isLabelled = (selector: Labels, resource: CustomResource): boolean =>
  (resource.labels !== undefined && compileLabelMap(selector).matches(resource.labels)) ||
  Object.entries(selector).some(
    ([label, value]) =>
      isNamedAfter(value, resource) ||
      (label.includes("/") && `.${resource.group}`.endsWith(`.${label.replace(/\/.*/, "")}`)),
  );

export const backendsOf = ({ spec }: Ingress): readonly string[] =>
  [spec.defaultBackend, ...(spec.rules ?? []).flatMap(({ http }) => http?.paths.map((path) => path.backend))]
    .map((backend) => backend?.service?.name)
    .filter((name) => name !== undefined);

/** @returns the ids of operator-managed objects, each with the responsible custom resource or workload */
export function findOperatorManaged(
  manifests: readonly Fields[],
  cluster: TwinDraft,
): ReadonlyMap<string, string> {
  const resources = manifests.flatMap(customResourceOf);
  const found = new Map(resources.flatMap(({ id, title, labels }) => (labels ? [[id, title] as const] : [])));
  const workloads = cluster.all.filter((one) => templateOf(one) !== undefined);
  const workloadsIn = (where: string): typeof workloads =>
    workloads.filter(({ metadata: { namespace = "default" } }) => namespace === where);
  const resourceIn = (
    namespace: string,
    matches: (resource: CustomResource) => boolean,
  ): CustomResource | undefined => {
    // If a workload has the same name, the selector is intended for it and is wrong.
    const own = new Set(workloadsIn(namespace).map(({ metadata }) => metadata.name));
    return resources.find((one) => one.namespace === namespace && !own.has(one.name) && matches(one));
  };
  const selectors = [
    ...cluster.of(services).map((target) => ({ target, selector: target.spec.selector })),
    ...cluster
      .of(podDisruptionBudgets)
      .map((target) => ({ target, selector: target.spec.selector?.matchLabels })),
  ];
  for (const { target, selector } of selectors) {
    const { namespace, name } = target.metadata;
    const selects = compileLabelMap(selector ?? {});
    if (!selector || workloadsIn(namespace).some((one) => selects.matches(templateOf(one)?.metadata?.labels)))
      continue;
    const id = `${target.kind}/${namespace}/${name}`;
    // `awaitedBudgets` covers the budgets of custom resources.
    const resource =
      target.kind === "Service" ? resourceIn(namespace, (one) => isLabelled(selector, one)) : undefined;
    const creator = findPodCreator(target, selector, workloads, manifests);
    if (resource !== undefined) found.set(id, resource.title);
    else if (creator !== undefined && manifests.some((object) => idOf(object) === id))
      found.set(id, `${creator.kind} ${creator.metadata.name}`);
  }
  for (const ingress of cluster.of(ingresses)) {
    const { namespace, name } = ingress.metadata;
    for (const backend of backendsOf(ingress)) {
      const title = cluster.has(services, namespace, backend)
        ? found.get(`Service/${namespace}/${backend}`)
        : resourceIn(namespace, (one) => isNamedAfter(backend, one))?.title;
      if (title !== undefined) found.set(`Ingress/${namespace}/${name}`, title);
    }
  }
  return found;
}
