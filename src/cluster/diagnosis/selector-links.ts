/** The links from a Service or a PodDisruptionBudget to the pods that it selects. */
import { isDeleting, joinKey, objectKey } from "../../kubernetes/api/objects/meta";
import { ownContainers } from "../../kubernetes/api/objects/restarts";
import { compileLabelSelector } from "../../kubernetes/api/requests/selector";
import type { ApiObject, LabelSelector, Pod, Service } from "../../kubernetes/api/types";
import { serviceOfSlice } from "../../kubernetes/api/kinds/endpoint-slice";
import type { Recorded } from "../recorded";
import { fieldIn } from "./fields";
import type { BrokenLink, LinkDetails } from "./link";
import { hasSelector, isReadyEndpoint, selectedPods, serviceProblem } from "./service";
import { isNearName, nearLabels, similarOrOnly } from "./similar";
import { type Template, templatesOf } from "./templates";
import { objectIdOf, templateOwnerOf } from "./workload";

/** Undefined if the selector matches a pod or a template. Without a selector, a budget matches nothing. */
function emptySelection(
  objects: Recorded,
  templates: readonly Template[],
  from: ApiObject,
  labelSelector: LabelSelector | undefined,
): LinkDetails | undefined {
  const { namespace } = from.metadata;
  const id = objectIdOf(from);
  const details = { link: { from: id }, check: fieldIn(id, "spec.selector") };
  if (labelSelector === undefined) return details;
  const selector = compileLabelSelector(labelSelector);
  if (
    templates.some(({ owner, labels }) => owner.metadata.namespace === namespace && selector.matches(labels))
  )
    return undefined;
  const labels = [...objects.pods.values()]
    .filter(({ metadata }) => metadata.namespace === namespace)
    .map(({ metadata }) => metadata.labels);
  if (labels.some((one) => selector.matches(one))) return undefined;
  // Pods that have a Service belong to another application, unless the selector is a slip of theirs.
  const taken = [...objects.services.values()]
    .filter((service) => service.metadata.namespace === namespace && hasSelector(service))
    .map(({ spec }) => compileLabelSelector({ matchLabels: spec.selector ?? {} }));
  const free =
    from.kind === "Service" ? labels.filter((one) => !taken.some((other) => other.matches(one))) : labels;
  const closest = nearLabels(selector.toString(), labels);
  const isSlip = isNearName(closest, selector.toString());
  const near = isSlip ? closest : nearLabels(selector.toString(), free);
  const far = [...objects.pods.values()].filter(({ metadata }) => selector.matches(metadata.labels));
  // If the selector is a slip, pods that have a Service of this name belong to another copy of the application.
  const isOfCopy = (pod: Pod): boolean => {
    const namesake = objects.services.get(joinKey(pod.metadata.namespace, from.metadata.name ?? ""));
    return namesake !== undefined && selectedPods(namesake, [pod]).length > 0;
  };
  const elsewhere = far.find((pod) => !isSlip || !isOfCopy(pod))?.metadata.namespace;
  // An empty selector matches every pod.
  if (elsewhere && selector.toString() !== "")
    return {
      ...details,
      check: fieldIn(id, "metadata.namespace"),
      similar: { name: selector.toString(), namespace: elsewhere },
    };
  return { ...details, ...(near && { similar: { name: near } }) };
}

export const selectorLink = (objects: Recorded, service: Service): LinkDetails | undefined =>
  emptySelection(objects, templatesOf(objects), service, { matchLabels: service.spec.selector ?? {} });

/** One link for each port whose `targetPort` no ready pod has, and each selected workload. */
function unknownPortNames(objects: Recorded, templates: readonly Template[], service: Service): BrokenLink[] {
  const from = objectIdOf(service);
  const pods = selectedPods(service, objects.pods.values());
  const ready = pods.filter((pod) => isReadyEndpoint(service, pod));
  const byOwner = Map.groupBy(ready, (pod) => templateOwnerOf(objects, pod).id);
  const planned = templates.flatMap(({ id, spec }) => (spec && byOwner.has(id) ? spec.containers : []));
  return (service.spec.ports ?? []).flatMap((port, index) => {
    const problem = serviceProblem(service, pods, [], [port]);
    if (problem?.cause !== "port-not-found") return [];
    const { targetPort } = problem;
    // A rollout is about to bring the port.
    if (planned.some(({ ports }) => ports?.some(({ name }) => name === targetPort))) return [];
    return [...byOwner].map(([to, [pod]]): BrokenLink => {
      const names = (pod ? ownContainers(pod.spec) : []).flatMap(({ ports = [] }) =>
        ports.flatMap(({ name }) => name ?? []),
      );
      return {
        key: "unknown-port-name",
        values: { name: service.metadata.name, port: port.port, workload: fieldIn(to, "").name, targetPort },
        link: { from, to },
        check: fieldIn(from, `spec.ports[${index}].targetPort`),
        ...similarOrOnly(targetPort, names),
      };
    });
  });
}

export function serviceLinks(objects: Recorded, templates: readonly Template[]): BrokenLink[] {
  const slices = Map.groupBy(objects.endpointSlices.values(), serviceOfSlice);
  return [...objects.services.values()].filter(hasSelector).flatMap((service): BrokenLink[] => {
    const { namespace, name } = service.metadata;
    const { selector = {}, ports = [] } = service.spec;
    const isServed = objects.readyEndpoints(namespace, name) > 0;
    const details = !isServed && emptySelection(objects, templates, service, { matchLabels: selector });
    if (details) {
      const terms = Object.entries(selector).map(([key, value]) => `${key}=${value}`);
      return [
        { key: "no-pods-selected", values: { name }, message: `selector: ${terms.join()}`, ...details },
      ];
    }
    // A slice lists only the ports that resolve, which spares a pass over all pods.
    const resolved = slices.get(objectKey(service))?.flatMap((slice) => slice.ports ?? []) ?? [];
    const isSuspect = ports.some(
      ({ name: own = "", targetPort }) =>
        typeof targetPort === "string" && !resolved.some((one) => (one.name ?? "") === own),
    );
    return isSuspect ? unknownPortNames(objects, templates, service) : [];
  });
}

export const budgetLinks = (objects: Recorded, templates: readonly Template[]): BrokenLink[] =>
  [...objects.podDisruptionBudgets.values()].flatMap((budget): BrokenLink[] => {
    const details = !isDeleting(budget) && emptySelection(objects, templates, budget, budget.spec.selector);
    return details ? [{ key: "empty-budget", values: { name: budget.metadata.name }, ...details }] : [];
  });
